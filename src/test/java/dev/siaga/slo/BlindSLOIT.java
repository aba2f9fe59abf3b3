package dev.siaga.slo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.api.v1alpha1.ServiceSLOStatus;
import dev.siaga.app.WholeOperator;
import dev.siaga.lab.Patience;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is said of a service level that can't be measured: by the whole operator, against a real API server and a real Prometheus. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class BlindSLOIT extends MeasuredService {
    private static final String BLIND_SOON = "blindAfter: 4s\n";

    @Test
    void a_killed_prometheus_changes_nothing_but_that_nothing_is_known() {
        traffic.start();
        slo.apply(ratio());
        slo.awaitConditions("Evaluated True", "Burning False", "ReleaseAllowed True");
        ServiceSLOStatus.Budget known = slo.status().budget();

        prometheus.kill();
        slo.awaitConditions("Evaluated False", "BudgetAvailable Unknown", "Burning Unknown", "ReleaseAllowed Unknown");
        assertEquals("Evaluated False QueryFailed", slo.words("Evaluated"));
        assertEquals(known, slo.status().budget());
        assertEquals(List.of(), slo.events());

        prometheus.start();
        slo.awaitConditions("Evaluated True", "Burning False", "ReleaseAllowed True");
    }

    @Test
    void a_prometheus_that_stays_silent_is_one_incident_until_all_it_blinds_see_again() {
        traffic.start();
        awaitSamples();
        slo.apply("blindAfter: 10s\n", ratio());
        slo.applyOf("shop", "blindAfter: 10s\n", ratio());
        slo.awaitConditions("Evaluated True", "Burning False");

        prometheus.kill();
        slo.awaitTold("blind/jakarta/http://127.0.0.1:9090 SEV3");
        IncidentSpec blind = slo.incidents().getFirst();
        assertEquals(List.of("api", "shop"), blind.affected().services());
        assertTrue(blind.summary().contains("no answer: http://127.0.0.1:9090: "), blind.summary());
        assertTrue(blind.summary().contains("2 of the 2 ServiceSLOs"), blind.summary());
        assertEquals("QueryFailed", slo.status().blind().getFirst().reason());

        prometheus.start();
        slo.awaitTold("blind/jakarta/http://127.0.0.1:9090 SEV3 calm");
        AppliedSlo.soon().untilAsserted(() -> assertNull(slo.status().blind()));
        assertEquals(List.of(), slo.events());
    }

    @Test
    void an_alarm_that_stands_when_prometheus_is_killed_goes_on_standing() {
        traffic.start();
        traffic.failing(1);
        slo.apply(ratio());
        slo.awaitConditions("Burning True");
        ServiceSLOStatus.Firing before = slo.status().firing();

        prometheus.kill();
        slo.awaitConditions("Evaluated False");

        Patience.throughout(Duration.ofSeconds(12), () -> {
            assertEquals(before.since(), slo.status().firing().since());
            assertEquals("Burning True SEV2", slo.words("Burning"));
            assertEquals("ReleaseAllowed False Burning", slo.words("ReleaseAllowed"));
        });
        assertEquals(1, slo.events().size());
    }

    @Test
    void no_traffic_is_neither_healthy_nor_burning() {
        awaitSamples();
        slo.apply(BLIND_SOON, ratio());

        slo.awaitConditions("Evaluated False", "Burning Unknown", "ReleaseAllowed Unknown");
        AppliedSlo.steady("the reason NoTraffic", Duration.ofSeconds(6), () -> {
            assertEquals("False", slo.condition("Evaluated").getStatus());
            assertEquals(List.of(), slo.incidents());
            return slo.words("Evaluated").equals("Evaluated False NoTraffic");
        });
    }

    @Test
    void a_service_that_never_existed_says_so() {
        slo.apply(BLIND_SOON, AppliedSlo.ratio("nobody_errors_total", "nobody_total"));

        slo.awaitWords("Evaluated False NoData", "no samples for sum(increase(nobody_total[5s]))");
        slo.awaitTold("absent/jakarta/api SEV4");

        page.set("nobody_total", 0);
        slo.awaitTold("absent/jakarta/api SEV4 calm");
    }

    @Test
    void broken_promql_is_named_with_prometheus_own_error() {
        slo.apply(BLIND_SOON, AppliedSlo.ratio("requests_total{code=~\"5..", "requests_total"));

        slo.awaitWords("Evaluated False QueryWrong", "bad_data: ", "parse error: unterminated");
        assertEquals(
                "sum(increase(requests_total{code=~\"5..[5s]))",
                slo.status().evidence().get(1).query());
        slo.awaitTold("blind/jakarta/slo/api SEV4");
    }

    @Test
    void a_secret_that_is_missing_is_named_until_it_is_there() {
        traffic.start();
        slo.removeToken();
        slo.apply(BLIND_SOON, ratio());
        slo.awaitWords("Evaluated False QueryFailed", "there is no Secret prometheus-token in this namespace");

        slo.awaitTold("blind/jakarta/http://127.0.0.1:9090 SEV3");
        assertTrue(slo.incidents().getFirst().summary().contains("there is no Secret prometheus-token"));

        slo.createToken();

        slo.awaitConditions("Evaluated True");
        slo.awaitTold("blind/jakarta/http://127.0.0.1:9090 SEV3 calm");
    }

    @Test
    void a_secret_that_the_namespace_does_not_grant_is_told_with_the_remedy() {
        slo.apply(ratio());
        slo.change("{\"spec\": {\"prometheus\": {\"bearerSecret\": \"not-granted\"}}}");

        slo.awaitWords("Evaluated False QueryFailed", "the operator may not read the Secret not-granted: grant");
    }

    @Test
    void a_time_zone_that_is_none_is_invalid() {
        slo.apply(AppliedSlo.ratio("a", "b").replace("length: 1h", "type: CalendarMonth, timeZone: Asia/Atlantis"));

        slo.awaitWords("Evaluated False Invalid", "Asia/Atlantis");
    }
}
