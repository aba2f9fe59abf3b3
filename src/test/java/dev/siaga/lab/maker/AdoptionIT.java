package dev.siaga.lab.maker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.QuorumKeys;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.app.OperatorCity;
import dev.siaga.cli.Plugin;
import dev.siaga.estate.EstateKey;
import dev.siaga.lab.City;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One city whose database Zalando's operator has made. Siaga's operator comes later; of the other cities there are only beacons. */
@Tag("slow")
@QuarkusTest
@TestProfile(CityOfZalando.Profile.class)
class AdoptionIT {
    private static final Duration SOON = Duration.ofSeconds(120);
    private static final EstateKey ORDERS = new EstateKey("orders", "orders");

    @TempDir
    private static Path folder;

    @Inject
    EtcdClient etcd;

    private final KubernetesClient admin = OperatorCity.running().admin();

    @Test
    void a_running_cluster_is_adopted_without_a_restart_and_its_pooler_is_no_member() throws IOException {
        for (Path manifest : Maker.named("zalando").manifests(City.JAKARTA, City.ALL, folder)) {
            OperatorCity.running().city().applyManifests(manifest.toString());
        }
        soon().until(() -> running("application", "spilo") == 2 && running("application", "db-connection-pooler") == 1);
        Map<String, String> before = runs();

        OperatorCity.running().city().applyManifests(estate().toString());
        soon().until(() -> beacon().contains("\"role\":\"PRIMARY\""));
        List.of(City.BANDUNG, City.SURABAYA).forEach(this::standsBy);
        soon().until(() -> "jakarta".equals(policy().getStatus().holder()));
        soon().until(() -> "2/2".equals(jakarta().members()));

        assertEquals(before, runs());
        soon().until(() -> "Zalando".equals(jakarta().maker()));
        assertTrue(beacon().contains("\"members\":2"), beacon());
        String found = siaga("doctor");
        assertTrue(found.contains(" PostgreSQL operator: Zalando\n"), found);
    }

    /** What {@code kubectl siaga init} writes for it, and no dry run any more. Of the other cities it can only guess. */
    private static Path estate() throws IOException {
        String manifests = siaga("init", "orders", "--city=jakarta,bandung,surabaya");
        assertTrue(manifests.contains("# Zalando's operator made these"), manifests);
        return Files.writeString(folder.resolve("estate.yaml"), manifests.replaceFirst("  dryRun: true.*\n", ""));
    }

    private static String siaga(String... arguments) {
        var said = new StringWriter();
        var where = List.of(
                "--namespace=orders",
                "--kubeconfig=" + OperatorCity.running().city().kubeconfig());
        Plugin.run(
                new PrintWriter(said),
                new PrintWriter(said),
                Stream.concat(Stream.of(arguments), where.stream()).toArray(String[]::new));
        return said.toString();
    }

    /** The other cities say what this one says, but that they follow. */
    private void standsBy(City city) {
        String beacon = beacon().replace("\"city\":\"jakarta\"", "\"city\":\"" + city + "\"")
                .replace("PRIMARY", "STANDBY");
        quorum().put(ORDERS.beaconKey(city.name()), beacon);
    }

    private String beacon() {
        return quorum().read(ORDERS.beaconKey("jakarta")).orElse("");
    }

    private FailoverPolicy policy() {
        return admin.resources(FailoverPolicy.class)
                .inNamespace("orders")
                .withName("orders")
                .get();
    }

    private CityClusterStatus jakarta() {
        return admin.resources(CityCluster.class)
                .inNamespace("orders")
                .withName("jakarta")
                .get()
                .getStatus();
    }

    private long running(String label, String value) {
        return pods().stream()
                .filter(pod -> value.equals(pod.getMetadata().getLabels().get(label)))
                .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
                .filter(pod -> !value.equals("spilo")
                        || pod.getMetadata()
                                .getAnnotations()
                                .getOrDefault("status", "")
                                .contains("running"))
                .count();
    }

    /** Each Pod of the cluster that goes on, by what would change if it or its container began anew. */
    private Map<String, String> runs() {
        return pods().stream()
                .filter(pod -> !"spilo-logical-backup"
                        .equals(pod.getMetadata().getLabels().get("application")))
                .collect(Collectors.toMap(
                        pod -> pod.getMetadata().getName(),
                        pod -> pod.getMetadata().getUid()
                                + pod.getStatus().getContainerStatuses().stream()
                                        .map(ContainerStatus::getContainerID)
                                        .toList(),
                        (one, _) -> one,
                        TreeMap::new));
    }

    private List<Pod> pods() {
        return admin.pods()
                .inNamespace("orders")
                .withLabel("cluster-name", "orders-db")
                .list()
                .getItems();
    }

    private static ConditionFactory soon() {
        return await().atMost(SOON).ignoreException(NullPointerException.class);
    }

    private QuorumKeys quorum() {
        return new QuorumKeys(etcd, SOON);
    }
}
