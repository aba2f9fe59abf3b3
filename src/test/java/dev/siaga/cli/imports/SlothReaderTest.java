package dev.siaga.cli.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlothReaderTest {
    private static final String BAD = "sum(rate(bad_total[{{.window}}]))";
    private static final String ALL = "sum(rate(all_total[{{.window}}]))";
    private static final Map<String, ?> RATIO = Map.of("ratio", Map.of("bad", "bad_total", "total", "all_total"));

    @ParameterizedTest
    @ValueSource(strings = {"sum by (host) (rate(%s[{{.window}}]))", "sum(rate(%s[{{.window}}])) by (host)"})
    void a_grouping_before_or_behind_is_imported_and_reported(String query) {
        ImportedLevels imported = events(query.formatted("bad_total"), query.formatted("all_total"));

        assertEquals(RATIO, indicator(imported));
        assertEquals(
                List.of("shop slos[0].sli.events.error_query: by (host) is lost, because " + Query.ONE_SUM),
                lost(imported));
    }

    @Test
    void a_grouping_that_the_query_itself_sums_is_no_loss() {
        ImportedLevels imported = events("sum(sum by (host) (rate(bad_total[{{.window}}])))", ALL + " or vector(1)");

        assertEquals(RATIO, indicator(imported));
        assertEquals(List.of(), lost(imported));
    }

    @Test
    void gauges_are_reported() {
        List<String> lost = lost(events("sum(jobs_stuck)", "sum(jobs_running)"));

        assertEquals(2, lost.size());
        assertTrue(lost.getFirst().contains("reads these series as a counter"), lost::toString);
    }

    @ParameterizedTest
    @ValueSource(strings = {"page_alert: {disable: true}", "pageAlert: {disable: yes}"})
    void a_disabled_alert_only_reports(String alert) {
        ImportedLevels imported = imported(
                "sli: {events: {error_query: '%s', total_query: '%s'}}, alerting: {%s}".formatted(BAD, ALL, alert));

        assertEquals(
                List.of("Report", "Report", "SEV4", "SEV4"),
                ImportedTiersTest.tiers(imported).stream()
                        .map(tier -> tier.split(" ")[1])
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sum(irate(a[{{.window}}]))         | sum(rate(b[{{.window}}]))         | irate reads only the last two samples
        sum(rate(a[5m]))                   | sum(rate(b[{{.window}}]))         | its range isn't {{.window}}
        sum(sum_over_time(a[{{.window}}])) | sum(increase(b[{{.window}}]))     | (minimumBadEvents)
        """)
    void a_change_of_meaning_gets_a_line(String errors, String total, String said) {
        List<String> lost = lost(events(errors, total));

        assertEquals(1, lost.size(), lost::toString);
        assertTrue(lost.getFirst().contains(said), lost::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        le="0.50"          | took_bucket{le="0.50"}
        le="1",code="200"  | took_bucket{le=~"1([.]0)?",code="200"}
        """)
    void a_bucket_is_found_as_prometheus_spells_it(String matchers, String good) {
        String all = "sum(rate(took_count[{{.window}}]))";

        ImportedLevels imported = events(all + " - sum(rate(took_bucket{%s}[{{.window}}]))".formatted(matchers), all);

        assertEquals(Map.of("ratio", Map.of("good", good, "total", "took_count")), indicator(imported));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+1", "-1", "^1", "*1", "[1]", "@1", " or 0"})
    void the_longest_query_of_any_shape_is_imported(String part) {
        String errors = BAD + " or 1" + part.repeat((4000 - BAD.length()) / part.length());

        assertTrue(events(errors, ALL).complete());
    }

    @ParameterizedTest
    @CsvSource({"rate, true", "increase, false"})
    void other_queries_are_imported_as_they_are(String function, boolean perSecond) {
        String bad = (BAD + " + sum(rate(late_total[{{ .window }}]))").replace("rate", function);
        String all = ALL.replace("rate", function);

        ImportedLevels imported = events(bad, all);

        assertEquals(
                Map.of(
                        "queries",
                        Map.of(
                                "bad",
                                bad.replace("{{ .window }}", "{{.window}}"),
                                "total",
                                all,
                                "perSecond",
                                perSecond)),
                indicator(imported));
        assertEquals(List.of(), lost(imported));
    }

    @Test
    void a_ratio_counts_each_second_in_which_it_is_a_number() {
        String known = "(avg_over_time(failing[{{.window}}])) > -Inf";

        ImportedLevels imported = imported("sli: {raw: {error_ratio_query: 'avg_over_time(failing[{{.window}}])'}}");

        assertEquals(
                Map.of("queries", Map.of("bad", known, "total", "count(" + known + ")", "perSecond", true)),
                indicator(imported));
        assertTrue(imported.lost().getFirst().endsWith("each second counts as one event"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sum(errors:rate{{.window}})       | it must read raw series over
        sum(rate(a[5m])) + sum(rate(b[5m])) | it must read raw series over
        sum(rate(a[{{.window}}])          | it isn't PromQL: it ends too early
        """)
    void what_cannot_be_measured_is_refused(String errors, String why) {
        ImportedLevels imported = events(errors, ALL);

        assertFalse(imported.complete());
        assertEquals(List.of(), imported.manifests());
        assertTrue(imported.lost().getFirst().contains("error_query: not imported: " + why), imported.lost()::toString);
    }

    private static ImportedLevels events(String errors, String total) {
        return imported("sli: {events: {error_query: '%s', total_query: '%s'}}".formatted(errors, total));
    }

    private static ImportedLevels imported(String fields) {
        return ImportedLevels.of(
                "{version: prometheus/v1, service: shop, slos: [{name: requests, objective: 99.9, %s}]}"
                        .formatted(fields),
                "http://p");
    }

    /** Without the line that every file of Sloth gets. */
    private static List<String> lost(ImportedLevels imported) {
        return imported.lost().stream()
                .filter(line -> !line.startsWith("Sloth: "))
                .toList();
    }

    private static Object indicator(ImportedLevels imported) {
        return ((Map<?, ?>) imported.manifests().getFirst().get("spec")).get("indicator");
    }
}
