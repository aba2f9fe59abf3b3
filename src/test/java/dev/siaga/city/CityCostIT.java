package dev.siaga.city;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.QuorumKeys;
import dev.siaga.adapter.prometheus.MetricsPage;
import dev.siaga.adapter.prometheus.RealPrometheus;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus.Costs;
import dev.siaga.api.v1alpha1.CityClusterStatus.ServiceCost;
import dev.siaga.app.OperatorCity;
import dev.siaga.app.SampleEstate;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Metrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What Jakarta costs by a real Prometheus with OpenCost's metrics, and what Bandung tells of itself by its beacon. */
@QuarkusTest
@Tag("slow")
@TestProfile(Watching.class)
class CityCostIT {
    private static final Duration SOON = Duration.ofSeconds(60);
    private final MetricsPage page = new MetricsPage();
    private final KubernetesClient admin = OperatorCity.running().admin();

    @TempDir
    private Path folder;

    @Inject
    EtcdClient etcd;

    private final MeterRegistry metrics = new SimpleMeterRegistry();

    private RealPrometheus prometheus;
    private SampleEstate sample;

    @BeforeEach
    void anEstateWithADatabaseAndAService() {
        prometheus = new RealPrometheus(folder, page);
        // Where nobody exports metrics, each shows zero.
        Metrics.globalRegistry.add(metrics);
        sample = SampleEstate.inNewNamespace(admin);
        load("""
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: default, namespace: %s}
                """.formatted(sample.namespace()));
        pod("orders-db-0", "cluster-name: orders-db", "a");
        pod("api-1", "app.kubernetes.io/name: api, app.kubernetes.io/component: main", "b");
        sample.apply("orders", "jakarta", "bandung", "surabaya");
        sample.awaitValid("orders");
    }

    @AfterEach
    void removeEstate() {
        sample.policies().delete();
        soon().until(() -> sample.policies().list().getItems().isEmpty());
        prometheus.close();
        page.close();
        Metrics.globalRegistry.remove(metrics);
    }

    @Test
    void a_day_is_told_by_city_database_and_service_and_nothing_that_is_not_known() {
        patch("jakarta", """
                {"spec": {"costs": {"currency": "USD", "prometheus": {"urls": ["%s"]}, "exchange": {"currency": "IDR", "rate": 16000}}}}
                """.formatted(prometheus.address()));
        soon().untilAsserted(() -> assertEquals("Unknown NotMeasured", known("jakarta")));
        assertEquals(null, city("jakarta").get().getStatus().costs());

        opencost();

        var expected = new Costs("USD", 49.68, 6.96, List.of(new ServiceCost("api", 6.72)), null);
        soon().untilAsserted(() ->
                assertEquals(expected, city("jakarta").get().getStatus().costs()));
        assertEquals("True Measured", known("jakarta"));
        assertEquals(
                49.68 * 16000,
                metrics.get("siaga.city.cost.per.day")
                        .tags("namespace", sample.namespace(), "city", "jakarta", "currency", "IDR")
                        .gauge()
                        .value(),
                1e-3);
        soon().until(() -> beacon("jakarta").contains("\"costs\":{\"currency\":\"USD\""));
        assertTrue(beacon("jakarta").contains("\"gigabyteOut\":0.12"), beacon("jakarta"));
    }

    @Test
    void another_city_is_told_of_by_its_beacon() {
        patch("bandung", """
                {"spec": {"costs": {"currency": "IDR", "nodes": [{"perHour": 1000}]}}}
                """);
        String told = sample.beacon("bandung", "STANDBY");
        quorum().put(
                        sample.key().beaconKey("bandung"),
                        told.substring(0, told.length() - 1)
                                + ",\"watch\":{\"costs\":{\"currency\":\"IDR\",\"all\":72000.0,\"database\":24000.0}}}");

        soon().untilAsserted(() -> {
            Costs costs = city("bandung").get().getStatus().costs();
            assertEquals(
                    "IDR 72000.0 24000.0", "%s %s %s".formatted(costs.currency(), costs.perDay(), costs.database()));
        });
        assertTrue(known("bandung").startsWith("True"));
    }

    @Test
    void a_city_that_is_deleted_leaves_no_series() {
        soon().until(() -> measured("surabaya"));

        city("surabaya").delete();

        soon().until(() -> !measured("surabaya"));
    }

    private boolean measured(String city) {
        return metrics.find("siaga.replication.lag.seconds")
                        .tags("namespace", sample.namespace(), "city", city)
                        .gauge()
                != null;
    }

    /** Two Nodes, a database with a disk, a service, a load balancer, and a disk of two Pods; two jobs scrape what Node a costs. */
    private void opencost() {
        page.set("node_total_hourly_cost{node=\"a\",instance=\"a\"}", 0.5);
        page.set("node_total_hourly_cost{node=\"a\",instance=\"again\"}", 0.5);
        page.set("node_total_hourly_cost{node=\"b\",instance=\"b\"}", 1.5);
        page.set("node_cpu_hourly_cost{node=\"a\"}", 0.1);
        page.set("node_cpu_hourly_cost{node=\"b\"}", 0.2);
        page.set("node_ram_hourly_cost{node=\"a\"}", 0.01);
        page.set("node_ram_hourly_cost{node=\"b\"}", 0.02);
        page.set("kubecost_load_balancer_cost{service_name=\"api\"}", 0.05);
        page.set("pv_hourly_cost{persistentvolume=\"pv\"}", 0.0001);
        allocation("pod_pvc_allocation", "orders-db-0", "persistentvolume=\"pv\"", 100 * (double) (1L << 30));
        page.set("pv_hourly_cost{persistentvolume=\"shared\"}", 0.0001);
        for (String pod : List.of("files-1", "files-2")) {
            allocation("pod_pvc_allocation", pod, "persistentvolume=\"shared\"", 50 * (double) (1L << 30));
        }
        page.set("kubecost_network_region_egress_cost", 0.01);
        page.set("kubecost_network_internet_egress_cost", 0.12);
        allocation("container_cpu_allocation", "orders-db-0", "container=\"patroni\",node=\"a\"", 2);
        allocation(
                "container_memory_allocation_bytes",
                "orders-db-0",
                "container=\"patroni\",node=\"a\"",
                8 * (double) (1L << 30));
        allocation("container_cpu_allocation", "api-1", "container=\"api\",node=\"b\"", 1);
        allocation(
                "container_memory_allocation_bytes", "api-1", "container=\"api\",node=\"b\"", 4 * (double) (1L << 30));
    }

    private void allocation(String metric, String pod, String more, double value) {
        page.set("%s{namespace=\"%s\",pod=\"%s\",%s}".formatted(metric, sample.namespace(), pod, more), value);
    }

    private void pod(String name, String labels, String node) {
        load("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: %s, labels: {%s}}
                spec:
                  nodeName: %s
                  automountServiceAccountToken: false
                  containers: [{name: main, image: main}]
                """.formatted(name, sample.namespace(), labels, node));
    }

    private void load(String manifest) {
        admin.load(new ByteArrayInputStream(manifest.getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    private void patch(String city, String mergePatch) {
        city(city).patch(PatchContext.of(PatchType.JSON_MERGE), mergePatch);
    }

    private Resource<CityCluster> city(String name) {
        return admin.resources(CityCluster.class)
                .inNamespace(sample.namespace())
                .withName(name);
    }

    private String known(String city) {
        return city(city).get().getStatus().conditions().stream()
                .filter(condition -> condition.getType().equals("CostsKnown"))
                .map(condition -> condition.getStatus() + " " + condition.getReason())
                .findFirst()
                .orElse("not told");
    }

    private String beacon(String city) {
        return quorum().read(sample.key().beaconKey(city)).orElse("");
    }

    private static ConditionFactory soon() {
        return await().ignoreException(NullPointerException.class).atMost(SOON).pollInterval(Duration.ofMillis(200));
    }

    private QuorumKeys quorum() {
        return new QuorumKeys(etcd, SOON);
    }
}
