package dev.siaga.slo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.ClientsOnly;
import dev.siaga.adapter.prometheus.IndicatorReader;
import dev.siaga.adapter.prometheus.PrometheusAccess;
import dev.siaga.adapter.prometheus.PrometheusClient;
import dev.siaga.adapter.prometheus.QueryAnswer;
import dev.siaga.adapter.prometheus.RealPrometheus;
import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.api.v1alpha1.ServiceSLOSpec;
import dev.siaga.cli.imports.ImportedLevels;
import dev.siaga.rules.slo.Assessment;
import dev.siaga.rules.slo.Assessor;
import dev.siaga.rules.slo.BudgetReadings;
import dev.siaga.rules.slo.Counts;
import dev.siaga.rules.slo.Evaluation;
import dev.siaga.rules.slo.Reading;
import dev.siaga.rules.slo.ServiceLevel;
import dev.siaga.rules.slo.Urgency;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An imported service level pages at the same instants as the alerts of its source. A real Prometheus answers for both, from one history. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class ImportedAlertsIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Instant START =
            Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(12));
    private static final long SCRAPE = 15;
    /** In seconds after the start. */
    private static final long TROUBLE = 6 * 3600;

    private static final long END = TROUBLE + 3 * 3600;
    private static final List<Instant> INSTANTS = IntStream.of(-10, 3, 7, 20, 40, 70, 170)
            .mapToObj(minutes -> START.plusSeconds(TROUBLE + minutes * 60L + 7))
            .toList();

    @Inject
    IndicatorReader reader;

    @Inject
    PrometheusClient client;

    @TempDir
    private Path folder;

    private PrometheusAccess access;

    @Test
    void what_is_imported_pages_when_its_source_would_have() throws IOException, InterruptedException {
        writeHistory();
        try (var prometheus = new RealPrometheus(folder)) {
            access = new PrometheusAccess(
                    List.of(prometheus.address()), Optional.empty(), Optional.empty(), Map.of(), "");

            slothEvents(rate("rare_failed"), rate("rare_orders"));
            slothEvents(rate("failed_total"), rate("orders_total"));
            slothEvents(rate("orders_total") + " - (" + rate("never_good") + " or vector(0))", rate("orders_total"));
            slothEvents("count(count_over_time(up[{{.window}}]) > 0)", "count(count_over_time(up[{{.window}}]))");
            String raw = "avg_over_time(failing[{{.window}}])";
            assertPagesLike(sloth(99.999, "raw: {error_ratio_query: '%s'}".formatted(raw)), slothPages(raw, 0.00001));

            // The waits of Pyrra's and OpenSLO's alerts are left out, as the import says.
            String failed = rate("failed_total") + " / " + rate("orders_total");
            assertPagesLike(
                    pyrra("4w", "failed_total", "orders_total"),
                    burns(failed, 0.14, "1h", "5m") + " or " + burns(failed, 0.07, "6h", "30m"));
            assertPagesLike(
                    pyrra("1w", "failed_total", "orders_total"),
                    burns(failed, 0.14, "15m", "1m") + " or " + burns(failed, 0.07, "90m", "8m"));
            assertPagesLike(
                    pyrra("4w", "gone{code=\"500\"}", "gone"),
                    "min_over_time((absent(gone) or vector(0))[10m:1m]) == 1");
            assertPagesLike(
                    Files.readString(Path.of("src/test/resources/slo-import/openslo-with-alerts.yaml")),
                    burns(failed, 0.05, "1h", "1h"));
        }
    }

    private void writeHistory() throws IOException, InterruptedException {
        String history = series("orders_total", END, time -> 10 * time)
                + series("failed_total", END, time -> 1.42 * Math.max(0, time - TROUBLE))
                + series("rare_orders", END, time -> Math.floorDiv(time, 300))
                + series("rare_failed", END, time -> Math.floorDiv(Math.max(0, time - TROUBLE), 300))
                + series("up", END, _ -> 1)
                + series("failing", END, time -> time < TROUBLE ? 0 : 0.00025)
                + series("gone", TROUBLE, time -> time);
        Files.writeString(folder.resolve("history"), history + "# EOF\n");
        RuleFile.judge(folder, "promtool", "tsdb", "create-blocks-from", "openmetrics", "history", "data");
    }

    private static String series(String name, long until, LongToDoubleFunction value) {
        var lines = new StringBuilder();
        for (long time = 0; time <= until; time += SCRAPE) {
            lines.append(name + " " + value.applyAsDouble(time) + " " + (START.getEpochSecond() + time) + "\n");
        }
        return lines.toString();
    }

    private void slothEvents(String errors, String total) {
        assertPagesLike(
                sloth(99, "events: {error_query: '%s', total_query: '%s'}".formatted(errors, total)),
                slothPages("(%s) / (%s)".formatted(errors, total), 0.01));
    }

    private void assertPagesLike(String file, String alert) {
        List<Instant> expected = INSTANTS.stream()
                .filter(at -> !assertInstanceOf(QueryAnswer.Samples.class, client.query(access, alert, at))
                        .samples()
                        .isEmpty())
                .toList();
        List<ServiceLevel> levels = ImportedLevels.of(file, "http://p").manifests().stream()
                .map(ImportedAlertsIT::level)
                .toList();

        assertFalse(expected.isEmpty(), alert);
        assertEquals(
                expected,
                INSTANTS.stream()
                        .filter(at -> levels.stream().anyMatch(level -> pages(level, at)))
                        .toList(),
                file);
    }

    private boolean pages(ServiceLevel level, Instant at) {
        Assessment assessment = switch (level) {
            case ServiceLevel.Capacity capacity ->
                Assessor.assess(capacity, reader.saturation(access, capacity.gauge(), at), at);
            case ServiceLevel.Budgeted budgeted -> {
                Map<Duration, Reading<Counts>> windows = new HashMap<>();
                budgeted.windows()
                        .forEach(window ->
                                windows.put(window, reader.counts(access, budgeted.indicator(), at.minus(window), at)));
                yield Assessor.assess(budgeted, new BudgetReadings(windows, GivenSlo.NO_PERIOD, at));
            }
        };
        return assessment.evaluation() instanceof Evaluation.Burning burning
                && burning.worst().severity() == Urgency.SEV2;
    }

    /** With the defaults that the API server fills in. */
    private static ServiceLevel level(Map<String, Object> manifest) {
        ObjectNode spec = JSON.valueToTree(manifest.get("spec"));
        spec.put("evaluateEvery", "30s");
        spec.withObjectProperty("window").put("type", "Rolling").putIfAbsent("length", spec.textNode("720h"));
        if (spec.at("/indicator/saturation") instanceof ObjectNode saturation) {
            saturation.put("trend", "1h");
        }
        var slo = new ServiceSLO();
        slo.setSpec(JSON.convertValue(spec, ServiceSLOSpec.class));
        return assertInstanceOf(SloMapping.Mapped.Usable.class, SloMapping.map(slo))
                .level();
    }

    private static String sloth(double objective, String indicator) {
        return "{version: prometheus/v1, service: shop, slos: [{name: a, objective: %s, sli: {%s}}]}"
                .formatted(objective, indicator);
    }

    private static String pyrra(String window, String errors, String total) {
        return """
                kind: ServiceLevelObjective
                metadata: {name: a}
                spec: {target: "99", window: %s, indicator: {ratio: {errors: {metric: '%s'}, total: {metric: %s}}}}
                """.formatted(window, errors, total);
    }

    private static String slothPages(String ratio, double budget) {
        return burns(ratio, 14.4 * budget, "1h", "5m") + " or " + burns(ratio, 6 * budget, "6h", "30m");
    }

    private static String burns(String ratio, double threshold, String longer, String shorter) {
        return "((%s) > %s and (%s) > %2$s)"
                .formatted(ratio.replace("{{.window}}", longer), threshold, ratio.replace("{{.window}}", shorter));
    }

    private static String rate(String counter) {
        return "sum(rate(%s[{{.window}}]))".formatted(counter);
    }
}
