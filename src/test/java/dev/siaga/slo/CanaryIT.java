package dev.siaga.slo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.siaga.adapter.prometheus.MetricsPage;
import dev.siaga.app.WholeOperator;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Eighty requests a second go to what runs already, some to a canary; a real Prometheus counts both, and the operator compares them every second. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class CanaryIT extends MeasuredService {
    private static final String SERVICE_LEVEL = """
            objective: 99.6
            window: {length: 1h}
            indicator: {ratio: {bad: 'served_total{code="500"}', total: served_total}}
            tiers: [{name: fast, severity: SEV2, burnRate: 100, longWindow: 30s, shortWindow: 5s}]
            canary: {label: role, value: canary}
            """;

    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void rest() {
        clock.shutdownNow();
    }

    @Test
    void a_canary_with_one_failing_request_in_twenty_stops_releases() {
        requests("stable", 80, 0);
        slo.apply(SERVICE_LEVEL);
        slo.awaitConditions("ReleaseAllowed True", "CanaryHealthy Unknown");
        slo.awaitWords("CanaryHealthy Unknown NoCanary");

        requests("canary", 20, 0.05);

        slo.awaitConditions("CanaryHealthy False", "ReleaseAllowed False");
        slo.awaitWords("ReleaseAllowed False CanaryWorse");
        AppliedSlo.soon()
                .until(() ->
                        slo.events().stream().anyMatch(event -> event.startsWith("CanaryWorse: the canary failed")));
    }

    @Test
    void a_healthy_canary_with_little_traffic_is_not_stopped_though_one_request_failed() {
        requests("stable", 80, 0);
        requests("canary", 1, 0);
        slo.apply(SERVICE_LEVEL);
        slo.awaitConditions("ReleaseAllowed True", "CanaryHealthy Unknown");
        slo.awaitWords("CanaryHealthy Unknown NotProven");

        page.add(series("canary", 500), 1);

        AppliedSlo.soon().until(() -> prometheus.ask(series("canary", 500)) == 1);
        AppliedSlo.steady("a canary that isn't proven, and budget left", Duration.ofSeconds(10), () -> {
            assertEquals("Unknown", slo.condition("CanaryHealthy").getStatus());
            assertNotEquals("False", slo.condition("ReleaseAllowed").getStatus());
            return slo.words("CanaryHealthy").equals("CanaryHealthy Unknown NotProven")
                    && slo.words("ReleaseAllowed").equals("ReleaseAllowed True BudgetLeft")
                    && slo.condition("CanaryHealthy").getMessage().contains("too few requests so far");
        });
    }

    /** As Argo Rollouts asks, with what it puts into the query. */
    @Test
    void release_tools_are_told_of_a_worse_canary_and_of_no_other() throws Exception {
        String argo = query("argo-rollouts.yaml");
        String healthy = "siaga_slo_canary_healthy{namespace=\"orders\",scope=\"city\",slo=\"api-canary\"}";

        page.set(healthy, Double.NaN);
        AppliedSlo.soon().until(() -> Double.isNaN(prometheus.ask(argo)));
        page.set(healthy, 1);
        AppliedSlo.soon().until(() -> prometheus.ask(argo) == 1);
        page.set(healthy, 0);
        AppliedSlo.soon().until(() -> prometheus.ask(argo) == 0);
    }

    private static String query(String file) throws IOException {
        return Files.readString(Path.of("config/gitops/canary", file))
                .lines()
                .filter(line -> line.strip().startsWith("query: "))
                .findFirst()
                .orElseThrow()
                .replaceAll("^ *query: | # .*$", "")
                .replace("{{args.slo}}", "api-canary");
    }

    private void requests(String role, double aSecond, double failing) {
        MetricsPage served = page;
        served.set(series(role, 200), 0);
        served.set(series(role, 500), 0);
        clock.scheduleAtFixedRate(
                () -> {
                    served.add(series(role, 200), aSecond * (1 - failing) / 10);
                    served.add(series(role, 500), aSecond * failing / 10);
                },
                0,
                100,
                TimeUnit.MILLISECONDS);
    }

    private static String series(String role, int code) {
        return "served_total{role=\"%s\",code=\"%d\"}".formatted(role, code);
    }
}
