package dev.siaga.slo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.api.v1alpha1.ServiceSLOStatus;
import dev.siaga.app.WholeOperator;
import dev.siaga.lab.Strain;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * The operator against a real API server and a real Prometheus that scrapes a real service once a second: an objective of 90 %, evaluated
 * every second, whose tier fires when half of the last 30 s and of the last 5 s failed.
 */
@QuarkusTest
@TestProfile(WholeOperator.class)
class ServiceSLOIT extends MeasuredService {
    private static final Strain STRAIN = Strain.ofMachine();
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** For a machine that has other things to do. */
    private static final Duration SLACK = Duration.ofSeconds(4);

    @Test
    void errors_call_for_somebody_within_an_interval_and_recovery_ends_it() {
        traffic.start();
        slo.apply(ratio());
        slo.awaitConditions("Evaluated True", "BudgetAvailable True", "Burning False", "ReleaseAllowed True");

        traffic.failing(1);
        Instant crossed = awaitCrossing();
        slo.awaitConditions("Evaluated True", "BudgetAvailable False", "Burning True", "ReleaseAllowed False");
        Duration took = STRAIN.without(crossed, Instant.now());
        assertTrue(took.compareTo(INTERVAL.plus(SLACK)) < 0, "Burning was told after " + took);

        assertTells("fast SEV2 5m");
        AppliedSlo.soon().untilAsserted(() -> assertEquals("slo/jakarta/api SEV2 5m null", incident()));

        traffic.failing(0);
        AppliedSlo.soon().untilAsserted(() -> assertNull(slo.status().firing()));
        slo.awaitWords("Burning False NoTierFires");
        AppliedSlo.soon().untilAsserted(() -> assertEquals(2, slo.events().size()));
        AppliedSlo.soon()
                .untilAsserted(() -> assertNotNull(slo.incidents().getFirst().calmSince()));
        assertEquals(1, slo.incidents().size());
    }

    private String incident() {
        IncidentSpec spec = slo.incidents().getFirst();
        return String.join(" ", spec.cause(), spec.severity(), spec.respondWithin(), spec.calmSince());
    }

    @Test
    void eight_bad_of_eight_requests_at_night_call_for_nobody_and_ten_of_ten_do() {
        awaitSamples();
        slo.apply(ratio());
        slo.awaitWords("Evaluated False NoTraffic");
        traffic.fail(8);
        AppliedSlo.soon().untilAsserted(() -> {
            assertTrue(slo.status().burn().stream().anyMatch(burn -> burn.bad() >= 8));
            assertEquals("Burning False NoTierFires", slo.words("Burning"));
        });
        assertEquals(List.of(), slo.incidents());

        traffic.fail(2);
        slo.awaitTold("slo/jakarta/api SEV2");
    }

    @Test
    void a_release_that_has_no_counter_of_good_requests_calls_for_somebody() {
        traffic.start();
        awaitSamples();
        // So many that half of the long window has failed only when the short one has no good ones any more.
        traffic.succeed(1000);
        AppliedSlo.soon().until(() -> prometheus.ask(traffic.good()) >= 1000);
        slo.apply(AppliedSlo.ratio(traffic.good(), traffic.total()).replace("{bad:", "{good:"));
        slo.awaitConditions("Evaluated True", "Burning False");

        traffic.failFromTheStart();

        slo.awaitTold("slo/jakarta/api SEV2");
    }

    @Test
    void an_incident_begins_when_its_tier_fires_and_not_with_a_report_before() {
        traffic.start();
        traffic.failing(0.2);
        slo.apply(ratio().replace(
                        "tiers: [",
                        "tiers: [{name: low, severity: Report, burnRate: 1, longWindow: 30s, shortWindow: 5s}, "));
        AppliedSlo.soon()
                .untilAsserted(() -> assertEquals("low", slo.status().firing().tier()));
        Instant reported = Instant.parse(slo.status().firing().since());

        traffic.failing(1);

        slo.awaitTold("slo/jakarta/api SEV2");
        Instant declared = Instant.parse(slo.incidents().getFirst().declared().at());
        assertTrue(declared.isAfter(reported), declared + " is no later than " + reported);
    }

    @Test
    void counters_that_start_again_are_no_errors() {
        traffic.start();
        slo.apply(ratio());
        slo.awaitConditions("Evaluated True", "BudgetAvailable True", "Burning False");

        page.restart();

        // A busy Prometheus may leave it unknown for a moment.
        AppliedSlo.steady("no tier that fires, and the whole budget", Duration.ofSeconds(6), () -> {
            assertNotEquals("True", slo.condition("Burning").getStatus());
            var budget = slo.status().budget();
            return slo.words("Burning").equals("Burning False NoTierFires")
                    && budget != null
                    && budget.remainingRatio() > 0.99;
        });
    }

    @Test
    void a_maintenance_freezes_the_budget_and_calls_nobody() {
        traffic.start();
        traffic.failing(1);
        Instant now = Instant.now();
        slo.apply(
                ratio(),
                "maintenance: [{start: \"%s\", end: \"%s\"}]"
                        .formatted(
                                AlarmStatus.seconds(now.minusSeconds(60)), AlarmStatus.seconds(now.plusSeconds(25))));

        slo.awaitWords("Evaluated False Maintenance");
        assertEquals("Burning Unknown Maintenance", slo.words("Burning"));
        traffic.failing(0);

        slo.awaitConditions("Evaluated True", "Burning False", "BudgetAvailable True", "ReleaseAllowed True");
        assertTrue(
                slo.status().budget().remainingRatio() > 0.9,
                slo.status().budget().toString());
        assertEquals(List.of(), slo.events());
    }

    @Test
    void a_gauge_at_its_limit_calls_for_somebody() {
        page.set("connections", 90);
        slo.apply("""
                indicator: {saturation: {gauge: sum(connections), limit: 100, trend: 1m}}
                """);
        slo.awaitConditions("Evaluated True", "BudgetAvailable True", "Burning False", "ReleaseAllowed True");

        page.set("connections", 101);

        slo.awaitConditions("BudgetAvailable False", "Burning True", "ReleaseAllowed False");
        assertEquals(1.01, slo.status().saturation().ratio());
        assertEquals("now", slo.status().exhaustedIn());
    }

    private void assertTells(String firing) {
        ServiceSLOStatus.Firing told = slo.status().firing();
        assertEquals(firing, told.tier() + " " + told.severity() + " " + told.respondWithin());
        assertTrue(
                slo.status().budget().remainingRatio() < 0,
                slo.status().budget().toString());
        assertEquals(
                List.of("5s", "30s"),
                slo.status().burn().stream().map(ServiceSLOStatus.Burn::window).toList());
        assertTrue(slo.status().evidence().stream()
                .anyMatch(e -> e.query().equals("sum(increase(" + traffic.bad() + "[5s]))")));
        AppliedSlo.soon()
                .untilAsserted(() -> assertEquals(
                        List.of(
                                "Burning: SEV2 of api: tier fast fires at a burn rate of 5; see status.burn and status.evidence"),
                        slo.events()));
    }

    /** The moment at which half of both windows has failed, as anybody may see it who asks Prometheus. */
    private Instant awaitCrossing() {
        AppliedSlo.soon().until(() -> failed("30s") >= 0.5 && failed("5s") >= 0.5);
        return Instant.now();
    }

    private double failed(String window) throws Exception {
        String query = "sum(increase(%s[%s])) / sum(increase(%s[%s]))"
                .formatted(traffic.bad(), window, traffic.total(), window);
        return prometheus.ask(query);
    }
}
