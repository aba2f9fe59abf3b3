package dev.siaga.incident;

import static dev.siaga.incident.IncidentCity.deed;
import static dev.siaga.incident.IncidentCity.stamp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.siaga.app.OperatorCity;
import dev.siaga.app.WholeOperator;
import dev.siaga.incident.desk.CauseReporter;
import dev.siaga.lab.Patience;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.words.Severity;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A cause that returns reopens its incident, however that had ended: the API server's own rules judge each write. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class ReturningCauseIT {
    private static final String KEY = "slo/jakarta/api";
    private static final String NAME = Cause.base(KEY) + "-1";

    @Inject
    CauseReporter reporter;

    private final IncidentCity city =
            IncidentCity.inNewNamespace(OperatorCity.running().admin());

    @AfterEach
    void stop() {
        reporter.forget(city.namespace(), KEY);
        city.close();
    }

    @Test
    void after_a_human_resolved_what_the_measurement_had_mitigated() {
        seen(Severity.SEV2, "Declared");
        calm();
        awaitPhase("Mitigated");
        city.write(NAME, "{\"resolution\":" + deed("Budi", "rolled back") + "}");
        awaitPhase("PostmortemPending");
        awaitNextSecond();

        seen(Severity.SEV2, "Reopened");
    }

    @Test
    void after_a_human_closed_what_had_resolved_itself() {
        seen(Severity.SEV4, "Declared");
        city.write(NAME, "{\"settle\":\"1s\"}");
        calm();
        awaitPhase("Closed");
        city.write(NAME, "{\"closed\":" + stamp("Dewi") + "}");
        awaitNextSecond();

        seen(Severity.SEV4, "Reopened");
    }

    @Test
    void worse_than_the_ticket_that_was_closed_without_a_postmortem() {
        seen(Severity.SEV4, "Declared");
        resolve();
        awaitPhase("Closed");
        city.write(NAME, "{\"closed\":" + stamp("Dewi") + "}");
        awaitNextSecond();

        seen(Severity.SEV2, "Reopened");

        assertEquals("SEV2", city.status(NAME).severity());
    }

    @Test
    void after_humans_resolved_it_before_it_was_calm() {
        seen(Severity.SEV2, "Declared");
        resolve();
        awaitPhase("PostmortemPending");
        calm();
        awaitNextSecond();

        seen(Severity.SEV2, "Reopened");
    }

    @Test
    void more_often_than_the_manifest_has_room_for() {
        seen(Severity.SEV2, "Declared");
        calm();
        awaitPhase("Mitigated");
        // Each of them is followed by the calm of the same second.
        String earlier = "{\"by\":\"Sari\",\"at\":\"%s\",\"text\":\"again\"}"
                .formatted(city.incident(NAME).get().getSpec().calmSince());
        city.write(NAME, "{\"reopenings\":[" + String.join(",", Collections.nCopies(20, earlier)) + "]}");
        soon(() -> assertEquals(20, city.status(NAME).reopenings()));
        awaitPhase("Mitigated");
        awaitNextSecond();

        seen(Severity.SEV2, "Reopened");

        assertEquals(21, city.status(NAME).reopenings());
    }

    private void seen(Severity severity, String phase) {
        var affected = new Affected(List.of(), List.of("api"), List.of());
        reporter.declare(
                city.namespace(),
                new Cause(KEY, "api burns its budget", "", severity, Optional.empty(), affected, Instant.now()));
        awaitPhase(phase);
    }

    private void calm() {
        reporter.calm(city.namespace(), KEY, Instant.now());
    }

    private void resolve() {
        city.write(
                NAME,
                "{\"acknowledged\":%s,\"mitigation\":%s,\"resolution\":%s}"
                        .formatted(stamp("Budi"), deed("Budi", "moved users"), deed("Budi", "rolled back")));
    }

    private void awaitPhase(String phase) {
        soon(() -> assertEquals(phase, city.status(NAME).phase()));
    }

    /** Times are whole seconds, and what was written in the second of a reopening belongs to it. */
    private static void awaitNextSecond() {
        String second = IncidentCity.now();
        soon(() -> assertNotEquals(second, IncidentCity.now()));
    }

    private static void soon(Patience.Attempt assertion) {
        Patience.untilDone("what the operator is to do", Duration.ofSeconds(90), assertion, _ -> true);
    }
}
