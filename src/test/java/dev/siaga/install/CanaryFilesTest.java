package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import dev.siaga.api.v1alpha1.ServiceSLO;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What users copy from {@code config/gitops/canary} fits together and asks for what Siaga tells. */
class CanaryFilesTest {
    private static final Path FILES = Path.of("config/gitops/canary");
    private static final String METRIC = "siaga_slo_canary_healthy";
    private static final String NAME = "api-canary";

    @Test
    void the_service_level_knows_the_canary_by_the_label_that_its_pods_carry() throws IOException {
        JsonNode slo = object("canary.yaml", "ServiceSLO");
        ServiceSLO read = Serialization.unmarshal(slo.toString(), ServiceSLO.class);
        assertEquals(NAME, read.getMetadata().getName());
        String label = read.getSpec().canary().label();

        JsonNode pods = object("canary.yaml", "Deployment").at("/spec/template/metadata/labels");
        JsonNode rollout = object("argo-rollouts.yaml", "Rollout").at("/spec/strategy/canary");
        assertEquals(read.getSpec().canary().value(), pods.path(label).asText());
        assertEquals(
                read.getSpec().canary().value(),
                rollout.at("/canaryMetadata/labels/" + label).asText());
    }

    @Test
    void argo_rollouts_reads_the_judgement_of_that_service_level() throws IOException {
        JsonNode analysis = object("argo-rollouts.yaml", "AnalysisTemplate").at("/spec/metrics/0");
        JsonNode rollout = object("argo-rollouts.yaml", "Rollout").at("/spec/strategy/canary/analysis");
        assertTrue(analysis.at("/provider/prometheus/query").asText().contains(METRIC));
        assertEquals(
                object("argo-rollouts.yaml", "AnalysisTemplate")
                        .at("/metadata/name")
                        .asText(),
                rollout.at("/templates/0/templateName").asText());
        assertEquals(NAME, rollout.at("/args/0/value").asText());

        JsonNode steps = object("argo-rollouts.yaml", "Rollout").at("/spec/strategy/canary/steps");
        assertEquals("6m", steps.at("/0/pause/duration").asText(), "the verdict of the previous canary must end first");
        assertEquals(1, rollout.path("startingStep").asInt());
        String made = METRIC.replace('_', '.');
        assertTrue(Files.readString(Path.of("src/main/java/dev/siaga/slo/SloMetrics.java"))
                .contains("\"" + made + "\""));
    }

    @Test
    void the_release_goes_through_the_cities_in_order_and_waits_for_conditions_that_are_told() throws IOException {
        List<String> lines = Files.readAllLines(FILES.resolve("release.sh"));
        assertEquals(
                List.of("release bandung", "release surabaya", "read -r answer", "release jakarta"),
                lines.stream()
                        .filter(line -> line.matches("release \\w+|read -r \\w+"))
                        .toList());
        assertTrue(lines.contains("slo=serviceslo/" + NAME));
        String told = Files.readString(Path.of("crds/serviceslos.siaga.dev-v1.yml"));
        lines.stream()
                .filter(line -> line.contains("--for=condition="))
                .map(line -> line.replaceAll(".*--for=condition=(\\w+).*", "$1"))
                .forEach(type -> assertTrue(told.contains(type + ":"), type));
    }

    private static JsonNode object(String file, String kind) throws IOException {
        var yaml = new YAMLFactory();
        try (var documents = new ObjectMapper(yaml)
                .readerFor(JsonNode.class)
                .readValues(FILES.resolve(file).toFile())) {
            while (documents.hasNext()) {
                JsonNode document = (JsonNode) documents.next();
                if (document.path("kind").asText().equals(kind)) {
                    return document;
                }
            }
        }
        throw new AssertionError(file + " has no " + kind);
    }
}
