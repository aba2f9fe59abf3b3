package dev.siaga.cli.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.ServiceIndicator;
import dev.siaga.api.v1alpha1.ServiceSLO;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportedLevelsTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String CALLED =
            "names, labels and targets of alerts are lost: the ConfigMap siaga-notifications says who is called for each severity";

    @Test
    void sloths_queries_become_the_counters_behind_them() throws IOException {
        ImportedLevels imported = imported("sloth");
        List<ServiceSLO> levels = levels(imported);

        assertEquals(List.of("orders-api-availability", "orders-api-latency"), names(levels));
        assertEquals(
                new ServiceIndicator.Ratio(
                        "http_requests_total{job=\"orders\",code=~\"5..\"}",
                        null,
                        "http_requests_total{job=\"orders\"}"),
                levels.getFirst().getSpec().indicator().ratio());
        assertEquals(99.9, levels.getFirst().getSpec().objective());
        assertEquals(
                List.of("http://prometheus:9090"),
                levels.getFirst().getSpec().prometheus().urls());
        assertEquals(
                Map.of("kubernetes.io/description", "Orders are taken."),
                levels.getFirst().getMetadata().getAnnotations());
        assertEquals(
                new ServiceIndicator.Latency(
                        "http_request_duration_seconds", "job=\"orders\"", "0.4s", "Classic", null),
                levels.getLast().getSpec().indicator().latency());
        assertEquals(
                List.of(
                        "orders-api labels: labels of rules have no counterpart: Siaga's metrics carry the names of the namespace and of the ServiceSLO",
                        "orders-api slos[0].alerting: " + CALLED,
                        "orders-api slos[2].sli.raw.error_ratio_query: not imported: it must read raw series over [{{.window}}], because Siaga asks for windows of any length"),
                lostOfFields(imported));
        assertFalse(imported.complete());
    }

    @Test
    void sloths_resource_is_the_same_in_camel_case() throws IOException {
        ImportedLevels imported = imported("sloth-resource");
        ServiceSLO level = levels(imported).getFirst();

        assertEquals("shop", level.getMetadata().getNamespace());
        assertEquals(
                new ServiceIndicator.Ratio("failed_total", null, "all_total"),
                level.getSpec().indicator().ratio());
        assertEquals(List.of(), lostOfFields(imported));
        assertTrue(imported.complete());
    }

    @Test
    void pyrras_four_indicators_have_their_counterparts() throws IOException {
        ImportedLevels imported = imported("pyrra");
        List<ServiceSLO> levels = levels(imported).stream()
                .filter(level -> level.getSpec().objective() != null)
                .toList();

        assertEquals(List.of("orders-errors", "orders-mesh", "orders-up", "orders-native"), names(levels));
        assertEquals(
                List.of("28d", "12h", "9d", "30d"),
                levels.stream().map(level -> level.getSpec().window().length()).toList());
        assertEquals(
                "grpc_server_handled_total{job=\"orders\",grpc_code=~\"Internal|Unavailable\"}",
                levels.getFirst().getSpec().indicator().ratio().bad());
        assertEquals(Map.of("team", "checkout"), levels.getFirst().getMetadata().getLabels());
        assertEquals(
                new ServiceIndicator.Latency(
                        "istio_request_duration_milliseconds", "app=\"orders\"", "250ms", "Classic", null),
                levels.get(1).getSpec().indicator().latency());
        assertEquals(
                new ServiceIndicator.Probe("probe_success{job=\"orders\"}"),
                levels.get(2).getSpec().indicator().probe());
        assertEquals(
                new ServiceIndicator.Latency("rpc_seconds", "job=\"orders\"", "200ms", "Native", null),
                levels.get(3).getSpec().indicator().latency());
        assertEquals(
                List.of(
                        "orders-errors spec.indicator.ratio.grouping: one ServiceSLO sums over all series: write one for each value, with a matcher for it"),
                imported.lost().stream()
                        .filter(line -> line.contains("spec.indicator"))
                        .toList());
    }

    @Test
    void an_openslo_finds_its_indicator_in_the_file_and_its_share_becomes_percent() throws IOException {
        ImportedLevels imported = imported("openslo");
        ServiceSLO level = levels(imported).getFirst();

        assertEquals(99.9, level.getSpec().objective());
        assertEquals("CalendarMonth", level.getSpec().window().type());
        assertEquals("Asia/Jakarta", level.getSpec().window().timeZone());
        assertEquals(
                new ServiceIndicator.Ratio(
                        null,
                        "http_requests_total{job=\"orders\",code!~\"5..\"}",
                        "http_requests_total{job=\"orders\"}"),
                level.getSpec().indicator().ratio());
        assertEquals(
                List.of(
                        "orders-good spec.budgetingMethod: Siaga counts events, not slices of time: the budget differs",
                        "orders-good spec.alertPolicies: " + CALLED,
                        "orders-good spec.alertPolicies: no alert is imported, so Siaga's usual tiers open incidents, from 10 bad events on (minimumBadEvents)",
                        "queue spec.indicator: not imported: Siaga counts events, and there is no ratioMetric"),
                imported.lost());
        assertFalse(imported.complete());
    }

    @Test
    void of_two_that_would_get_one_name_the_second_is_refused() {
        ImportedLevels imported = ImportedLevels.of(
                openSlo("Orders_Good", "0.9") + "---\n" + openSlo("orders-good", "0.99"), "http://prometheus:9090");

        assertEquals(
                List.of(90.0),
                levels(imported).stream()
                        .map(level -> level.getSpec().objective())
                        .toList());
        assertEquals(
                "orders-good: not imported: an earlier one is called orders-good too: rename one of them",
                imported.lost().getLast());
        assertFalse(imported.complete());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    objectives: [{target: 0.9}] | objectives: [] | false | a spec.objectives: not imported: there is none
                    spec: {indicator            | specs: {indicator | false | a spec: not imported: it is missing
                    openslo/v1       | openslo/v1alpha | false | a apiVersion: not imported: openslo/v1alpha isn't supported
                    target: 0.9      | target: 1e999999999 | false | a spec.objectives[0].target: not imported
                    counter: true    | counter: false | true | a spec.indicator.spec.ratioMetric.total: counter is false
                    type: Prometheus | type: Datadog  | true | a spec.indicator.spec.ratioMetric.total.metricSource.type: Siaga asks a Prometheus
                    """)
    void what_an_openslo_would_lose_is_told(String usual, String instead, boolean complete, String told) {
        ImportedLevels imported =
                ImportedLevels.of(openSlo("a", "0.9").replace(usual, instead), "http://prometheus:9090");

        assertTrue(imported.lost().stream().anyMatch(line -> line.startsWith(told)), imported.lost()::toString);
        assertEquals(complete, imported.complete());
    }

    @ParameterizedTest
    @CsvSource({
        "1w, 2020-01-04 12:00:00, 1",
        "1w, 2020-01-06 00:00:00, 0",
        "1M, 2020-01-06 00:00:00, 1",
        "1M, 2020-01-01 00:00:00, 0"
    })
    void a_calendar_that_begins_at_another_time_is_reported(String duration, String start, int lines) {
        String window = "duration: %s, calendar: {startTime: \"%s\"}".formatted(duration, start);

        List<String> lost = ImportedLevels.of(openSlo("a", "0.9").replace("duration: 28d", window), "http://p")
                .lost();

        assertEquals(
                lines, lost.stream().filter(line -> line.contains("calendar")).count(), lost::toString);
    }

    @Test
    void pyrras_last_bucket_is_the_total_of_a_latency() {
        ImportedLevels imported = ImportedLevels.of("""
                apiVersion: pyrra.dev/v1alpha1
                metadata: {name: fast-enough}
                spec:
                  target: "99"
                  window: 4w
                  indicator:
                    latency:
                      success: {metric: 'took_seconds_bucket{le="1", job="a", code="200"}'}
                      total: {metric: 'took_seconds_bucket{code="200",job="a",le="+Inf"}'}
                """, "http://p");

        assertEquals(
                new ServiceIndicator.Latency("took_seconds", "job=\"a\",code=\"200\"", "1s", "Classic", null),
                levels(imported).getFirst().getSpec().indicator().latency());
    }

    @Test
    void pyrras_native_histogram_counts_in_seconds_whatever_its_name_says() throws IOException {
        String text = Files.readString(Path.of("src/test/resources/slo-import/pyrra.yaml"))
                .replace("rpc_seconds", "rpc_ms");

        assertEquals(
                "Seconds",
                levels(ImportedLevels.of(text, "http://p"))
                        .getLast()
                        .getSpec()
                        .indicator()
                        .latency()
                        .unit());
    }

    @Test
    void lists_are_opened_and_other_documents_are_skipped_with_a_line_each() {
        ImportedLevels imported = ImportedLevels.of("""
                Pulled a chart
                ---
                # Source: an empty template
                ---
                {apiVersion: v1, kind: List, items: []}
                ---
                apiVersion: v1
                kind: List
                items:
                  - {apiVersion: v1, kind: Service, metadata: {name: a, name: b}}
                  - {apiVersion: example.org/v1, kind: ServiceLevelObjective}
                  - {apiVersion: sloth.slok.dev/v1, kind: AlertWindows}
                  - kind: List
                    items:
                      - metadata: {name: up}
                        spec: {target: 98, target: 99, window: 4w, indicator: {bool_gauge: {metric: up}}}
                ---
                - {apiVersion: openslo/v1, kind: Service, metadata: {name: shop}}
                """, "http://p");

        assertEquals(List.of("up", "up-absent"), names(levels(imported)));
        assertEquals(
                List.of(
                        "line 1: a text is skipped: it isn't an object",
                        "line 10: Service b is skipped: it isn't a service level of OpenSLO, Sloth or Pyrra",
                        "line 11: ServiceLevelObjective is skipped: it isn't a service level of OpenSLO, Sloth or Pyrra",
                        "line 12: AlertWindows is skipped: if Sloth runs with these windows, write them into the tiers",
                        "line 18: Service shop is skipped: it has no counterpart",
                        "line 16: target occurs again: the last value counts"),
                imported.lost().stream()
                        .filter(line -> line.startsWith("line "))
                        .toList());
        assertTrue(imported.complete());
    }

    @Test
    void a_file_of_too_many_service_levels_is_refused() {
        String text = openSlo("a", "0.9}" + ", {target: 0.9}".repeat(9_999) + ", {target: 0.9");

        assertEquals(
                "it gives more than 10000 ServiceSLOs: import it in parts",
                assertThrows(IllegalArgumentException.class, () -> ImportedLevels.of(text, "http://p"))
                        .getMessage());
    }

    private static List<String> lostOfFields(ImportedLevels imported) {
        return imported.lost().stream()
                .filter(line -> !line.startsWith("Sloth: "))
                .toList();
    }

    private static String openSlo(String name, String target) {
        return """
                apiVersion: openslo/v1
                kind: SLO
                metadata: {name: %s}
                spec: {indicator: {spec: {ratioMetric: {counter: true,
                    bad: {metricSource: {spec: {query: "rate(failed_total[5m])"}}},
                    total: {metricSource: {type: Prometheus, spec: {query: all_total}}}}}},
                  timeWindow: [{duration: 28d}], objectives: [{target: %s}]}
                """.formatted(name, target);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "- a", "apiVersion: v1\nkind: Service"})
    void whatever_defines_no_service_level_is_refused(String text) {
        assertThrows(IllegalArgumentException.class, () -> ImportedLevels.of(text, "http://prometheus:9090"));
    }

    private static ImportedLevels imported(String name) throws IOException {
        String text = Files.readString(Path.of("src/test/resources/slo-import/" + name + ".yaml"));
        return ImportedLevels.of(text, "http://prometheus:9090");
    }

    /** As the API server reads them. */
    private static List<ServiceSLO> levels(ImportedLevels imported) {
        return imported.manifests().stream()
                .map(manifest -> YAML.unmarshal(YAML.asYaml(manifest), ServiceSLO.class))
                .toList();
    }

    private static List<String> names(List<ServiceSLO> levels) {
        return levels.stream().map(level -> level.getMetadata().getName()).toList();
    }
}
