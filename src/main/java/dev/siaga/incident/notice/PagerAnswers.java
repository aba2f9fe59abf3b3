package dev.siaga.incident.notice;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.incident.notice.OutboxSender.Subject;
import dev.siaga.incident.resource.Origin;
import dev.siaga.operator.SameObject;
import dev.siaga.rules.incident.Courier.Receipt;
import dev.siaga.rules.incident.Hearer;
import dev.siaga.rules.incident.Outbox;
import dev.siaga.rules.incident.Purpose;
import dev.siaga.rules.incident.Stamp;
import dev.siaga.rules.incident.Timeline.Entry;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;

/** Whoever takes an incident on in the pager's app has taken it on: that is asked for while nobody has, and written into the incident. */
@Singleton
public class PagerAnswers {
    private static final Duration EVERY = Duration.ofSeconds(30);
    private static final int LONGEST_NAME = 100;

    private final KubernetesClient client;
    private final Deliveries postman;

    PagerAnswers(KubernetesClient client, Deliveries postman) {
        this.client = client;
        this.postman = postman;
    }

    /** Returns at once. May be called as often as one likes. */
    public void ask(Subject subject, Outbox outbox, Notifications notifications, Instant now) {
        if (notifications instanceof Notifications.Usable who
                && subject.course().phase().awaitsAnswer()) {
            outbox.hearers().stream()
                    .filter(hearer -> hearer.concerned() && who.answering().contains(hearer.sink()))
                    .forEach(hearer -> ask(subject, hearer.inOpening(subject.course()), who, now));
        }
    }

    private void ask(Subject subject, Hearer hearer, Notifications.Usable who, Instant now) {
        Entry last = subject.course().timeline().entries().getLast();
        postman.once(
                subject.own("%s/answer/%s".formatted(subject.identity().uid(), hearer.sink())),
                now.toEpochMilli() / EVERY.toMillis(),
                who.sinks().get(hearer.sink()),
                courier -> {
                    courier.answered(subject.notice(last, Purpose.NEWS, hearer))
                            .ifPresent(stamp -> acknowledge(subject, stamp, now));
                    return new Receipt.Accepted();
                });
    }

    /** Two clocks may differ: nobody answers before the question, or in the future. */
    void acknowledge(Subject subject, Stamp stamp, Instant now) {
        Instant opened = subject.course().openedAt();
        Instant at = stamp.at().isBefore(opened) ? opened : stamp.at().isAfter(now) ? now : stamp.at();
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("spec")
                .putObject("acknowledged")
                .put("by", Shortened.to(LONGEST_NAME, stamp.by()))
                .put("at", at.toString());
        Incident named = client.resources(Incident.class)
                .inNamespace(subject.identity().namespace())
                .withName(subject.identity().name())
                .get();
        // While the pager was asked, another incident may have got the name. Nobody has taken that one on.
        if (named != null && Origin.uid(named).equals(subject.identity().uid())) {
            new SameObject<>(client, named).merge(patch);
        }
    }
}
