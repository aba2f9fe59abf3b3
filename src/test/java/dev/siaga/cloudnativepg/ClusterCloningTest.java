package dev.siaga.cloudnativepg;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Reason;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A Cluster of two instances whose own claims are gone, and that is to clone Bandung. */
@EnableKubernetesMockClient(crud = true, https = false)
class ClusterCloningTest {
    private static final String CLUSTER = """
            metadata: {name: orders-db, creationTimestamp: "2020-01-01T00:00:00Z", annotations: {}}
            spec:
              instances: 2
              replica: {primary: bandung, source: bandung}
              plugins:
                - {name: barman, isWALArchiver: true, parameters: {barmanObjectName: store}}
            """;

    KubernetesClient client;

    private final EstateState estate = GivenEstate.of(GivenEstate.KEY, GivenEstate.JAKARTA);
    private final ObjectNode cluster = Serialization.unmarshal(CLUSTER, ObjectNode.class);
    private final List<ObjectNode> resets = new ArrayList<>();
    private ClusterCloning cloning;

    @BeforeEach
    void cloning() {
        var clusters = new Clusters(client) {
            @Override
            public Optional<JsonNode> document(LocalCity city) {
                return Optional.of(cluster);
            }

            @Override
            void patch(LocalCity city, ObjectNode patch) {
                cluster.withObject("/metadata/annotations").setAll(patch.withObject("/metadata/annotations"));
            }

            @Override
            void patchStatus(LocalCity city, ObjectNode patch) {
                resets.add(patch);
            }
        };
        cloning = new ClusterCloning(client, clusters, null);
    }

    @Test
    void a_claim_that_was_set_aside_holds_the_clone_before_anything_is_deleted() {
        claim("orders-db-7", Map.of("cnpg.io/cluster", "orders-db"));

        assertHeldBy("PVCs orders-db-7 again");
    }

    @Test
    void without_its_label_it_holds_the_clone_only_if_a_new_instance_would_get_its_name() {
        claim("orders-db-2-wal", Map.of());
        claim("orders-db-3", Map.of());
        claim("orders-db-1-1", Map.of("cnpg.io/cluster", "orders-db-1"));

        assertHeldBy("PVCs orders-db-2-wal again");
    }

    @Test
    void completed_snapshot_backups_of_this_cluster_hold_the_clone() {
        backup("nightly", "orders-db", "volumeSnapshot", "completed");
        backup("failed", "orders-db", "volumeSnapshot", "failed");
        backup("files", "orders-db", "plugin", "completed");
        backup("other", "stock-db", "volumeSnapshot", "completed");

        assertHeldBy("Backups nightly, and");
    }

    @Test
    void without_an_archive_no_replica_starts_from_them_and_nothing_is_told() {
        backup("nightly", "orders-db", "volumeSnapshot", "completed");
        cluster.withObject("/spec").remove("plugins");

        assertEquals(Optional.empty(), cloning.bootstrap(estate.local()));
        assertEquals(1, resets.size());
        assertEquals(Optional.empty(), cloning.archiveGap(estate.local()));
    }

    @Test
    void after_a_clone_the_human_is_told_until_the_archive_has_a_new_folder() {
        assertEquals(Optional.empty(), cloning.archiveGap(estate.local()));

        cloning.bootstrap(estate.local());
        assertTrue(cloning.archiveGap(estate.local()).orElseThrow().contains("archives to store/orders-db."));

        ((ObjectNode) cluster.at("/spec/plugins/0/parameters")).put("serverName", "orders-db-2");
        assertEquals(Optional.empty(), cloning.archiveGap(estate.local()));
    }

    private void assertHeldBy(String words) {
        var clone = new Discard(Discard.Kind.DELETE_CLAIMS, "2-claims", List.of(), Instant.MAX, Reason.FORKED);
        String refusal = cloning.inspect(estate, clone, false).refusal().orElse("none");
        assertTrue(refusal.contains(words), refusal);
        assertEquals(Optional.of(refusal), cloning.bootstrap(estate.local()));
        assertEquals(List.of(), resets);
    }

    private void claim(String name, Map<String, String> labels) {
        client.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace("orders")
                        .withLabels(labels)
                        .addToAnnotations("cnpg.io/nodeSerial", "1")
                        .endMetadata()
                        .build())
                .create();
    }

    private void backup(String name, String of, String method, String phase) {
        client.genericKubernetesResources(CloneObstacles.BACKUPS)
                .inNamespace("orders")
                .resource(Serialization.unmarshal(
                        """
                        apiVersion: postgresql.cnpg.io/v1
                        kind: Backup
                        metadata: {name: %s}
                        spec: {cluster: {name: %s}, method: %s}
                        status: {phase: %s}
                        """.formatted(name, of, method, phase), GenericKubernetesResource.class))
                .create();
    }
}
