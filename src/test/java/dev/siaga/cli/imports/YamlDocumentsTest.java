package dev.siaga.cli.imports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlDocumentsTest {
    /** The values are those that kubectl 1.34 reads. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {<<: *one}         | 1 | ''
            {<<: *one, x: 3}   | 3 | ''
            {<<: [*one, *two]} | 1 | ''
            {x: 3, <<: *one}   | 1 | line 3: << replaces the x before it, as in kubectl: to keep that, put << first
            {x: 3, x: 4}       | 4 | line 3: x occurs again: the last value counts
            """)
    void merges_and_repeated_keys_mean_what_they_mean_to_kubectl(String object, String x, String said) {
        Part document = document("a: &one {x: 1}\nb: &two {x: 2}\nc: " + object);

        assertEquals(x, document.at("c", "x").orElseThrow());
        assertEquals(said, String.join("\n", document.replaced()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.10", "2048", "no", "010", "2026-01-01 00:00:00", "1e3", "${HOME}"})
    void a_value_stays_the_text_that_was_written(String text) {
        assertEquals(text, document("a: " + text).at("a").orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "On", "y", "True", "Null", "010", "1_000", "0x1F", "1e3", "+1", "1"})
    void a_text_that_kubectl_would_misread_is_written_in_quotes(String text) {
        assertEquals("---\na: '%s'\n".formatted(text), ManifestYaml.of(Map.of("a", text)));
    }

    @Test
    void numbers_and_durations_are_written_without_quotes() {
        assertEquals(
                "---\na:\n- 1\n- 14.4\n- true\n- 28d\n", ManifestYaml.of(Map.of("a", List.of(1, 14.4, true, "28d"))));
    }

    @Test
    void an_anchor_can_be_used_many_times() {
        assertEquals(
                1000,
                document("a: &a {b: c}\nd: [" + "*a, ".repeat(1000) + "]")
                        .parts("d")
                        .size());
    }

    @Test
    void aliases_count_as_what_they_stand_for() {
        String doubling = IntStream.range(1, 60)
                .mapToObj(i -> "a%d: &a%1$d [*a%d, *a%2$d]\n".formatted(i, i - 1))
                .collect(Collectors.joining());

        assertRefused("a0: &a0 x\n" + doubling, "more than 100000 values");
        assertRefused("a: &a %s\nb: [%s]".formatted("x".repeat(100_000), "*a, ".repeat(50)), "or 4 MiB");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a: &a [*a]              | *a needs a complete anchor
            a: {<<: b}              | << needs an object
            a: {{ .Values.target }} | if this is a template, render it first
            """)
    void what_has_no_meaning_is_refused(String text, String why) {
        assertRefused(text, why);
    }

    private static void assertRefused(String text, String why) {
        String said = assertThrows(IllegalArgumentException.class, () -> YamlDocuments.of(text))
                .getMessage();
        assertTrue(said.startsWith("line ") && said.contains(why), said);
    }

    private static Part document(String text) {
        return Part.document((Mapping) YamlDocuments.of(text).getFirst().value());
    }
}
