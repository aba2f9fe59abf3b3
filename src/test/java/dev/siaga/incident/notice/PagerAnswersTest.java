package dev.siaga.incident.notice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentStamp;
import dev.siaga.rules.incident.Stamp;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Instant;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class PagerAnswersTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Instant LATER = NOON.plusSeconds(90);

    private static KubernetesClient client;

    @Test
    void who_answered_in_the_pager_has_taken_the_incident_on() {
        assertEquals(new IncidentStamp("Siti", "2026-11-20T12:01:00Z"), acknowledged(NOON.plusSeconds(60)));
    }

    @Test
    void another_clock_puts_no_answer_before_the_question_or_into_the_future() {
        assertEquals(new IncidentStamp("Siti", "2026-11-20T12:00:00Z"), acknowledged(NOON.minusSeconds(60)));
        assertEquals(new IncidentStamp("Siti", "2026-11-20T12:01:30Z"), acknowledged(NOON.plusSeconds(600)));
    }

    @Test
    void a_late_answer_does_not_silence_the_next_incident_of_that_name() {
        Incident deleted = declareAnew();
        declareAnew();

        assertNull(acknowledged(deleted, LATER));
    }

    private static Incident declareAnew() {
        client.resources(Incident.class).inNamespace("orders").delete();
        return client.resource(OutboxSenderTest.incident()).create();
    }

    private static IncidentStamp acknowledged(Instant at) {
        return acknowledged(declareAnew(), at);
    }

    private static IncidentStamp acknowledged(Incident incident, Instant at) {
        new PagerAnswers(client, null).acknowledge(OutboxSenderTest.declared(incident), new Stamp("Siti", at), LATER);

        return client.resources(Incident.class)
                .inNamespace("orders")
                .withName("api-1")
                .get()
                .getSpec()
                .acknowledged();
    }
}
