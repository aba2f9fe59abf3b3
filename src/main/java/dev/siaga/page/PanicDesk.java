package dev.siaga.page;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.operator.Refusal;
import dev.siaga.page.Pages.Outcome;
import dev.siaga.rules.page.Allowance;
import dev.siaga.rules.words.Shortened;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Declares incidents for people, in their name: a few for each within some minutes, for every one of them wakes somebody. What somebody sends twice
 * is declared once, and counts once. One that the API server didn't take doesn't count.
 */
@Singleton
class PanicDesk {
    private static final Logger LOG = Logger.getLogger(PanicDesk.class);
    private static final ResourceDefinitionContext INCIDENTS =
            ResourceDefinitionContext.fromResourceType(Incident.class);
    private static final int LONGEST_NAME = 100;
    private static final int LONGEST_TITLE = 200;
    private static final int NAME_DIGITS = 12;
    private static final Duration LATELY = Duration.ofMinutes(10);
    private static final String LABEL = "siaga.dev/declared-at";
    private static final String PAGE = "status-page";

    private final KubernetesClient client;
    private final Allowance allowance = new Allowance(3, LATELY);

    PanicDesk(KubernetesClient client) {
        this.client = client;
    }

    /** What became of a form. */
    sealed interface Result {
        record Declared(String incident) implements Result {}

        record Refused(Outcome why) implements Result {}
    }

    Result declare(String user, PanicForm form, Instant now) {
        // A browser that goes back may send another text with the same nonce: that is another incident.
        String name = "panic-"
                + Token.fingerprint(String.join("\n", form.nonce(), user, form.severity(), form.title()))
                        .substring(0, NAME_DIGITS);
        Optional<String> earlier = earlier(user, form, name, now);
        if (earlier.isPresent()) {
            return new Result.Declared(earlier.get());
        }
        if (!allowance.take(user, now)) {
            return new Result.Refused(Outcome.OFTEN);
        }
        try {
            client.genericKubernetesResources(INCIDENTS)
                    .inNamespace(form.namespace())
                    .resource(incident(user, form, name, now))
                    .create();
            LOG.infof("user=%s declared incident=%s/%s", user, form.namespace(), name);
            return new Result.Declared(name);
        } catch (KubernetesClientException e) {
            allowance.giveBack(user, now);
            if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
                return new Result.Declared(name);
            }
            LOG.warnf("user=%s could not declare %s/%s: %s", user, form.namespace(), name, Refusal.words(e));
            return new Result.Refused(Outcome.FAILED);
        }
    }

    /** The API server is asked, because another replica may have taken the earlier form. In doubt the incident is declared. */
    private Optional<String> earlier(String user, PanicForm form, String name, Instant now) {
        try {
            return client
                    .resources(Incident.class)
                    .inNamespace(form.namespace())
                    .withLabel(LABEL, PAGE)
                    .list()
                    .getItems()
                    .stream()
                    .filter(incident ->
                            incident.getMetadata().getName().equals(name) || repeats(incident, user, form, now))
                    .map(incident -> incident.getMetadata().getName())
                    .findFirst();
        } catch (KubernetesClientException | DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private static boolean repeats(Incident incident, String user, PanicForm form, Instant now) {
        IncidentSpec spec = incident.getSpec();
        return spec.declared().by().equals(end(user))
                && spec.title().equals(Shortened.to(LONGEST_TITLE, form.title()))
                && spec.severity().equals(form.severity())
                && spec.mitigation() == null
                && spec.mergedInto() == null
                && Instant.parse(spec.declared().at()).plus(LATELY).isAfter(now);
    }

    /** Only what is said: the rest is for the API server to fill in. */
    private static GenericKubernetesResource incident(String user, PanicForm form, String name, Instant now) {
        return new GenericKubernetesResourceBuilder()
                .withApiVersion("siaga.dev/v1alpha1")
                .withKind("Incident")
                .withNewMetadata()
                .withName(name)
                .withNamespace(form.namespace())
                .addToLabels(LABEL, PAGE)
                .endMetadata()
                .addToAdditionalProperties(
                        "spec",
                        Map.of(
                                "title",
                                Shortened.to(LONGEST_TITLE, form.title()),
                                "severity",
                                form.severity(),
                                "declared",
                                Map.of(
                                        "by",
                                        end(user),
                                        "at",
                                        now.truncatedTo(ChronoUnit.SECONDS).toString())))
                .build();
    }

    /** The end of a user's name tells more than its beginning: system:serviceaccount:namespace:name. */
    private static String end(String user) {
        return user.substring(Math.max(0, user.length() - LONGEST_NAME));
    }
}
