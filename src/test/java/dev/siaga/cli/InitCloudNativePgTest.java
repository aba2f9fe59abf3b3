package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.AgentSidecar;
import dev.siaga.rules.failover.model.Estate;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitCloudNativePgTest {
    private static final List<String> CITIES = List.of("jakarta", "bandung", "surabaya");
    private static final String OWN_STEP = "[{\"op\":\"add\",\"path\":\"/spec/hostUsers\",\"value\":false}]";

    @Test
    void the_manifests_name_each_cluster_and_prefer_the_city_that_is_primary() {
        String manifests = init("orders", found())
                .manifests(
                        Optional.empty(),
                        InitProfile.named("standard"),
                        new InitPoolers("orders", Map.of()),
                        List.of());

        assertTrue(manifests.contains("preferredPrimary: bandung"), manifests);
        assertTrue(manifests.contains("cluster: db-surabaya"), manifests);
        assertTrue(manifests.contains("kind: Cluster, jsonPointers: [/spec/replica"), manifests);
        assertFalse(manifests.contains("CHANGE-ME"), manifests);
    }

    @ParameterizedTest
    @CsvSource({"fast, 8s", "standard, 10s"})
    void the_profile_sets_the_lease(String profile, String lease) {
        String manifests = init("orders", found())
                .manifests(
                        Optional.empty(), InitProfile.named(profile), new InitPoolers("orders", Map.of()), List.of());

        assertTrue(manifests.contains("# Profile: %s.".formatted(profile)), manifests);
        assertTrue(manifests.contains("lease: {duration: %s,".formatted(lease)), manifests);
    }

    @Test
    void the_patch_adds_what_the_cluster_lacks_and_keeps_its_own() {
        JsonNode patch = Serialization.unmarshal(init("orders", found()).patch("jakarta"), JsonNode.class);

        assertEquals(
                List.of("db-bandung", "db-jakarta", "siaga-surabaya", "siaga-nowhere"),
                patch.at("/spec/externalClusters")
                        .valueStream()
                        .map(entry -> entry.path("name").asText())
                        .toList());
        assertEquals(0, patch.at("/spec/smartShutdownTimeout").asInt(-1));
        String steps =
                patch.at("/metadata/annotations").path(AgentSidecar.ANNOTATION).asText();
        assertTrue(steps.contains("hostUsers") && steps.contains("example.org/siaga:1"), steps);
    }

    @Test
    void a_second_patch_changes_nothing() {
        Map<String, FoundCluster> found = found();
        JsonNode first = Serialization.unmarshal(init("orders", found).patch("jakarta"), JsonNode.class);
        var patched = (ObjectNode) found.get("jakarta").document();
        patched.withObject("/metadata").set("annotations", first.at("/metadata/annotations"));
        patched.withObject("/spec").set("externalClusters", first.at("/spec/externalClusters"));

        assertEquals(first, Serialization.unmarshal(init("orders", found).patch("jakarta"), JsonNode.class));
    }

    @Test
    void an_upgrade_of_the_agent_keeps_a_retry_timeout_that_was_raised() {
        Map<String, FoundCluster> found = found();
        ((ObjectNode) found.get("jakarta").document())
                .withObject("/metadata/annotations")
                .put(
                        AgentSidecar.ANNOTATION,
                        AgentSidecar.patch("example.org/siaga:0", "siaga-system", Duration.ofSeconds(9)));

        String patch = init("orders", found).patch("jakarta");

        assertTrue(patch.contains("--retry-timeout=9s") && patch.contains("example.org/siaga:1"), patch);
    }

    @Test
    void what_it_cannot_write_is_refused_with_the_remedy() {
        Map<String, FoundCluster> found = found();
        assertTrue(assertThrows(
                        Problem.class,
                        () -> init("db-jakarta", found)
                                .manifests(
                                        Optional.empty(),
                                        InitProfile.named("standard"),
                                        new InitPoolers("orders", Map.of()),
                                        List.of()))
                .getMessage()
                .contains("give the estate another name"));

        found.remove("surabaya");
        assertTrue(assertThrows(Problem.class, () -> init("orders", found).patch("jakarta"))
                .getMessage()
                .contains("name that city's context"));
    }

    private static InitCloudNativePg init(String estate, Map<String, FoundCluster> found) {
        return new InitCloudNativePg(estate, CITIES, found, "siaga-system");
    }

    /** Bandung is primary, and each Cluster knows only Bandung. */
    private static Map<String, FoundCluster> found() {
        Map<String, FoundCluster> found = new LinkedHashMap<>();
        for (String city : CITIES) {
            JsonNode cluster = Serialization.unmarshal("""
                    metadata: {name: db-%s, annotations: {cnpg.io/podPatch: '%s'}}
                    spec:
                      replica: {primary: db-bandung, source: db-bandung}
                      externalClusters: [{name: db-bandung, connectionParameters: {host: db.bandung.example.org}}]
                    """.formatted(city, OWN_STEP), JsonNode.class);
            found.put(
                    city,
                    new FoundCluster(
                            "orders",
                            cluster,
                            Optional.of(new Estate.Upstream("db.%s.example.org".formatted(city), 5432)),
                            Optional.of("example.org/siaga:1"),
                            Optional.empty(),
                            ClusterSecrets.read(cluster, _ -> Optional.empty())));
        }
        return found;
    }
}
