package dev.siaga.install;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.lab.Tools;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The values that users of other charts expect, as Helm renders them for a parent chart. */
class ChartValuesIT {
    private static final String VALUES = """
            global: {imagePullSecrets: [shared], commonLabels: {team: dba}}
            siaga:
              enabled: true
              namespaceOverride: siaga-system
              city: jakarta
              image: {repository: registry.example.org/siaga}
              imagePullSecrets: [{name: regcred}]
              priorityClassName: high
              tolerations: [{key: dedicated, operator: Exists}]
              monitoring: {enabled: true, labels: {release: prometheus}}
              <<: &own
                nodeSelector: {pool: system}
                affinity: {nodeAffinity: {}}
                annotations: {a: b}
                podAnnotations: {c: d}
                podLabels: {e: f, app.kubernetes.io/name: breaks-the-selector}
              quorum:
                endpoints: ["https://quorum.jakarta.example.org:2379"]
                users: {enabled: true, cities: [jakarta, bandung, surabaya], estates: [orders/orders]}
                jobs: {<<: *own, shellImage: registry.example.org/busybox}
                member:
                  <<: *own
                  enabled: true
                  image: registry.example.org/etcd
                  hosts: {jakarta: a.example.org, bandung: b.example.org, surabaya: c.example.org}
                  networks: [10.10.0.0/16]
            """;

    @TempDir
    private Path folder;

    @Test
    void every_workload_of_the_subchart_gets_its_values() throws IOException {
        List<JsonNode> objects = rendered();
        List<JsonNode> workloads = ofKinds(objects, "Deployment", "StatefulSet", "CronJob", "Job");

        assertEquals(4, workloads.size());
        for (JsonNode workload : workloads) {
            JsonNode pod = workload.findValue("template");
            assertEquals("siaga-system", workload.at("/metadata/namespace").asText());
            assertEquals("b", workload.at("/metadata/annotations/a").asText());
            assertEquals("d", pod.at("/metadata/annotations/c").asText());
            assertEquals("f", pod.at("/metadata/labels/e").asText());
            assertEquals("dba", pod.at("/metadata/labels/team").asText());
            assertFalse(pod.toString().contains("breaks-the-selector"));
            assertEquals(
                    List.of("shared", "regcred"),
                    pod.at("/spec/imagePullSecrets").findValuesAsText("name"));
            assertEquals("high", pod.at("/spec/priorityClassName").asText());
            assertEquals("system", pod.at("/spec/nodeSelector/pool").asText());
            assertEquals("dedicated", pod.at("/spec/tolerations/0/key").asText());
            assertTrue(pod.at("/spec/affinity").has("nodeAffinity"));
            pod.findValuesAsText("image")
                    .forEach(image -> assertTrue(image.startsWith("registry.example.org/"), image));
        }
        objects.forEach(
                object -> assertEquals("dba", object.at("/metadata/labels/team").asText(), object::toString));
        assertEquals(
                List.of("prometheus", "prometheus"),
                ofKinds(objects, "ServiceMonitor", "PrometheusRule").stream()
                        .map(object -> object.at("/metadata/labels/release").asText())
                        .toList());
    }

    @Test
    void a_witness_gets_a_member_of_the_quorum_and_nothing_of_the_operator() throws IOException {
        String page = Files.readString(Path.of("docs/two-cities.md"));
        String values =
                page.substring(page.indexOf("city: surabaya"), page.indexOf("```", page.indexOf("city: surabaya")));

        List<JsonNode> objects = rendered(
                "siaga:\n" + (values + "guards: {namespaces: [orders]}\nmonitoring: {enabled: true}\n").indent(2));

        assertEquals(1, ofKinds(objects, "StatefulSet").size());
        objects.forEach(object ->
                assertTrue(object.at("/metadata/name").asText().startsWith("siaga-quorum"), object::toString));
    }

    private List<JsonNode> rendered() throws IOException {
        return rendered(VALUES);
    }

    private List<JsonNode> rendered(String values) throws IOException {
        Chart.in(folder.resolve("charts/siaga"));
        Files.writeString(folder.resolve("values.yaml"), values);
        Files.writeString(folder.resolve("Chart.yaml"), """
                apiVersion: v2
                name: platform
                version: 1.0.0
                dependencies: [{name: siaga, version: 0.1.0, condition: siaga.enabled}]
                """);
        String yaml = Chart.said(
                List.of(Tools.packaging().resolve("helm").toString(), "template", "platform", folder.toString()));
        return Stream.of(yaml.split("(?m)^---$"))
                .map(document -> Serialization.unmarshal(document, JsonNode.class))
                .filter(object -> object != null && object.isObject())
                .toList();
    }

    private static List<JsonNode> ofKinds(List<JsonNode> objects, String... kinds) {
        return objects.stream()
                .filter(object -> List.of(kinds).contains(object.path("kind").asText()))
                .toList();
    }
}
