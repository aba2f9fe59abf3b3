package dev.siaga.cli.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CounterTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a_total{b=\"1\",c=~\"}\"}",
                "sum(rate(a_total{b=\"1\",c=~\"}\"}[5m]))",
                "SUM BY (job) (Increase(a_total { b = '1', c =~ `}`, } [ {{ .window }} ]))",
                "sum(irate(a_total{b=\"1\",c=~\"}\"}[1h])) without (pod) # a comment",
                "(sum(rate(a_total{b=\"1\",c=~\"}\"}[5m])) OR ON() vector(0))",
                "sum(rate(a_total{b=\"1\",c=~\"}\"}[5m]) or vector(0))",
                "sum(rate(a_total{b=\"1\",c=~\"}\"}[5m])) or 0 * sum(rate(all_total[5m]))",
                "clamp_min(sum(rate(a_total{b=\"1\",c=~\"}\"}[5m])), 0.0)",
                "clamp_min(sum(rate(a_total{b=\"1\",c=~\"}\"}[5m])), 0_000.0_0e1_0)",
                "(sum(rate(a_total{b=\"1\",c=~\"}\"}[5m])) > 0) or vector(0)"
            })
    void every_spelling_has_the_same_counter(String query) {
        assertEquals(
                Optional.of("a_total{b=\"1\",c=~\"}\"}"),
                Counter.of(PromQlParser.parse(query)).map(Object::toString));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sum(rate(a_total[5m])) + sum(rate(b_total[5m]))",
                "sum(rate(a_total[5m])) / 2",
                "a_total unless c_total",
                "a_total * on (pod) group_left (team) owner",
                "sum(job:errors:rate{{.window}})",
                "histogram_quantile(0.9, a)",
                "max(rate(a_total[5m]))",
                "sum(rate(a_total[5m] offset 1d))",
                "sum(rate(a_total[5m] @ start()))",
                "rate(a_total[1h:1m])",
                "sum(rate(a_total[5m])) > bool 0",
                "sum(rate(a_total[5m])) or vector(1)",
                "clamp_min(sum(rate(a_total[5m])), 1)",
                "-a_total ^ 2"
            })
    void what_counts_something_else_has_none(String query) {
        assertEquals(Optional.empty(), Counter.of(PromQlParser.parse(query)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sum(rate(a_total[5m]) | it ends too early
        a_total{code=5}       | unexpected 5 at character 14
        a_total{code=“5”}     | unexpected “ (U+201C) at character 14
        a_total b_total       | unexpected b_total at character 9
        """)
    void a_syntax_error_is_named_with_its_place(String query, String message) {
        assertEquals(
                message,
                assertThrows(IllegalArgumentException.class, () -> PromQlParser.parse(query))
                        .getMessage());
    }

    @ParameterizedTest
    @CsvSource({"1_000, 1000", "0x_1_0, 16", "1_0.2_5, 10.25", ".5e0_1, 5", "1., 1", "++1, 1"})
    void a_number_may_have_underscores(String text, double value) {
        assertEquals(new Expression.Scalar(value), PromQlParser.parse(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        took </ 0.5                    | </
        took >/ 0.5                    | >/
        a + on (job) fill(0) b         | fill
        a / fill_left(0) b             | fill_left
        increase(a_total[5m] anchored) | anchored
        rate(a_total[5m] smoothed)     | smoothed
        """)
    void newer_syntax_is_called_unsupported(String query, String word) {
        assertEquals(
                "the import doesn't support PromQL's %s: write indicator.queries by hand".formatted(word),
                assertThrows(PromQlParser.Unsupported.class, () -> PromQlParser.parse(query))
                        .getMessage());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sum(rate(a[5m])) or vector(0)                        | ''
        max(sum by (host) (rate(a[5m])))                     | ''
        histogram_quantile(0.9, sum by (le) (rate(a[5m])))   | ''
        sum(a) and on () b                                   | ''
        sum(a) / scalar(b)                                   | ''
        rate(a[5m]) or vector(0)                             | the ratio of each series
        topk(3, a)                                           | the ratio of each series
        sum_over_time((count without (pod) (a))[5m:])        | without (pod)
        """)
    void a_result_of_several_series_is_noticed(String query, String grouping) {
        assertEquals(grouping, Counter.grouping(PromQlParser.parse(query)).orElse(""));
    }

    @Test
    void endless_parentheses_are_refused() {
        assertThrows(IllegalArgumentException.class, () -> PromQlParser.parse("(".repeat(50_000)));
    }
}
