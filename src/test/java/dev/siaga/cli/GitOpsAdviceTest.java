package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.siaga.adapter.patroni.Maker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code init} and the manual give the settings of {@code config/gitops}, which the lab tries with Flux. */
class GitOpsAdviceTest {
    private static final YAMLMapper YAML = new YAMLMapper();

    static Stream<List<String>> advice() {
        return Stream.of(
                GitOpsAdvice.forCloudNativePg(),
                GitOpsAdvice.forPatroni(Maker.PERCONA),
                GitOpsAdvice.forPatroni(Maker.CRUNCHY));
    }

    @ParameterizedTest
    @MethodSource("advice")
    void flux_ignores_the_fields_in_every_city(List<String> advice) throws IOException {
        JsonNode settings = settings(advice);
        List<JsonNode> estates = documents("flux/cities.yaml").stream()
                .filter(document -> document.at("/metadata/name").asText().startsWith("orders-"))
                .map(document -> document.path("spec"))
                .toList();

        assertEquals(3, estates.size());
        for (JsonNode estate : estates) {
            assertEquals(settings.get("prune"), estate.get("prune"));
            assertTrue(estate.path("ignore").valueStream().anyMatch(settings.at("/ignore/0")::equals));
        }
    }

    @ParameterizedTest
    @MethodSource("advice")
    void argo_cd_ignores_the_same_fields(List<String> advice) throws IOException {
        JsonNode settings = settings(advice);
        JsonNode shipped = documents("argocd/applicationset.yaml").getFirst().at("/spec/template/spec");

        assertEquals(settings.at("/ignore/0/paths"), settings.at("/ignoreDifferences/1/jsonPointers"));
        assertTrue(shipped.path("ignoreDifferences")
                .valueStream()
                .toList()
                .containsAll(settings.path("ignoreDifferences").valueStream().toList()));
    }

    @ParameterizedTest
    @MethodSource("advice")
    void the_manual_names_the_same_fields(List<String> advice) throws IOException {
        String manual = Files.readString(Path.of("docs/gitops.md"));

        settings(advice)
                .at("/ignore/0/paths")
                .forEach(pointer -> assertTrue(manual.contains("`" + pointer.asText() + "`"), pointer.asText()));
    }

    @Test
    void flux_has_nothing_to_ignore_where_siaga_changes_no_resource() throws IOException {
        assertFalse(settings(GitOpsAdvice.forPatroni(Maker.ZALANDO)).has("ignore"));
    }

    private static JsonNode settings(List<String> advice) throws IOException {
        return YAML.readTree(
                advice.stream().filter(line -> line.startsWith("  ")).collect(Collectors.joining("\n")));
    }

    private static List<JsonNode> documents(String file) throws IOException {
        try (var all = YAML.readerFor(JsonNode.class)
                .<JsonNode>readValues(Path.of("config/gitops", file).toFile())) {
            return all.readAll();
        }
    }
}
