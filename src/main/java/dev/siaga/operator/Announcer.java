package dev.siaga.operator;

import dev.siaga.operator.Refusals.Whose;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Writes Kubernetes Events, in a thread of its own: one that isn't taken holds up no failover. It is sent again for as long as anybody would look at it.
 */
@Singleton
public class Announcer {
    static final String ITS_EVENTS = "its Events";
    private static final Logger LOG = Logger.getLogger(Announcer.class);
    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    private static final int WAITING = 1000;
    /** Leaves room for a suffix in the 253 characters of a name. */
    private static final int OF_THE_NAME = 200;

    private static final Duration AGAIN = Duration.ofSeconds(10);
    /** The API server itself keeps Events no longer. */
    private static final Duration OF_INTEREST = Duration.ofHours(1);

    private final AtOnce api;
    private final Optional<Refusals> refusals;
    private final Duration again;
    private final Executor turns = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(WAITING),
            Thread.ofVirtual().name("siaga-events").factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    @Inject
    Announcer(KubernetesClient client, Refusals refusals) {
        this(client, Optional.of(refusals), AGAIN);
    }

    public Announcer(KubernetesClient client) {
        this(client, Optional.empty(), AGAIN);
    }

    Announcer(KubernetesClient client, Optional<Refusals> refusals, Duration again) {
        this.again = again;
        this.api = new AtOnce(client);
        this.refusals = refusals;
    }

    public void normal(HasMetadata about, String reason, String message) {
        write(about, "Normal", reason, message);
    }

    public void warning(HasMetadata about, String reason, String message) {
        write(about, "Warning", reason, message);
    }

    /** A warning that nobody waits for, and that isn't sent again: the log has it as well. */
    static void once(KubernetesClient client, HasMetadata about, String reason, String message) {
        Event event = event(about, "Warning", reason, message);
        Thread.startVirtualThread(() -> {
            try {
                new AtOnce(client).client().v1().events().resource(event).create();
            } catch (RuntimeException e) {
                LOG.debugf("event reason=%s not written: %s", reason, e.getMessage());
            }
        });
    }

    /** Returns at once. */
    private void write(HasMetadata about, String type, String reason, String message) {
        Event event = event(about, type, reason, message);
        Instant until = Instant.now().plus(OF_INTEREST);
        turns.execute(() -> write(Whose.of(about), event, until));
    }

    private void write(Whose about, Event event, Instant until) {
        try {
            WorkQueue.SHARED.run(WorkQueue.Priority.BACKGROUND, () -> create(event));
            refusals.ifPresent(known -> known.taken(about, ITS_EVENTS));
        } catch (RuntimeException e) {
            LOG.debugf("event reason=%s not written: %s", event.getReason(), e.getMessage());
            if (namespaceEnds(e)) {
                return;
            }
            // Each new text is told by one more Event, so it must not hold the name of this one.
            Refusal refusal = Refusal.of(ITS_EVENTS, e)
                    .without(" \"" + event.getMetadata().getName() + "\"");
            refusals.ifPresent(known -> known.refused(about, refusal));
            if (Instant.now().isBefore(until)) {
                CompletableFuture.delayedExecutor(again.toMillis(), TimeUnit.MILLISECONDS, turns)
                        .execute(() -> write(about, event, until));
            }
        }
    }

    /** One that is being deleted, or is gone, takes no Event any more. */
    private static boolean namespaceEnds(RuntimeException failure) {
        return failure instanceof KubernetesClientException e
                && (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
                        || Refusal.causes(e).anyMatch(cause -> "NamespaceTerminating".equals(cause.getReason())));
    }

    private void create(Event event) {
        try {
            api.client().v1().events().resource(event).create();
        } catch (KubernetesClientException e) {
            // A conflict means that an earlier attempt arrived.
            if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    /** The API server would give each attempt another name, and so keep an Event twice whose answer got lost. */
    private static String nameOfEventAbout(HasMetadata about) {
        String name = about.getMetadata().getName();
        String start = name.substring(0, Math.min(name.length(), OF_THE_NAME)).replaceAll("[-.]+$", "");
        return start + "." + Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    private static Event event(HasMetadata about, String type, String reason, String message) {
        String now = SECONDS.format(Instant.now());
        return new EventBuilder()
                .withNewMetadata()
                .withName(nameOfEventAbout(about))
                .withNamespace(about.getMetadata().getNamespace())
                .endMetadata()
                .withType(type)
                .withReason(reason)
                .withMessage(message.length() > 1000 ? message.substring(0, 1000) : message)
                .withNewSource()
                .withComponent("siaga")
                .endSource()
                .withReportingComponent("siaga.dev/operator")
                .withFirstTimestamp(now)
                .withLastTimestamp(now)
                .withCount(1)
                .withNewInvolvedObject()
                .withApiVersion(about.getApiVersion())
                .withKind(about.getKind())
                .withName(about.getMetadata().getName())
                .withNamespace(about.getMetadata().getNamespace())
                .withUid(about.getMetadata().getUid())
                .withResourceVersion(about.getMetadata().getResourceVersion())
                .endInvolvedObject()
                .build();
    }
}
