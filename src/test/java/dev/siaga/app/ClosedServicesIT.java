package dev.siaga.app;

import static dev.siaga.app.SampleEstate.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.traffic.TrafficSlices;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the whole operator takes addresses out of the database's Services. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class ClosedServicesIT {
    private static final String BANDUNG = "10.20.254.10:5432";
    private static final String NOWHERE = "nowhere";
    private static final String RESTORED = """
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: orders-rw}
            addressType: IPv4
            ports: [{name: postgresql, port: 5432}]
            endpoints: [{addresses: [10.10.0.7], nodeName: node-1, targetRef: {kind: Pod, name: gone, uid: b4c1}}]
            """;

    @Inject
    EtcdClient etcd;

    @Inject
    EstateRegistry estates;

    @Inject
    TrafficSlices traffic;

    private SampleEstate sample;

    @BeforeEach
    void policyWithoutCities() {
        sample = SampleEstate.inNewNamespace(OperatorCity.running().admin());
        sample.apply("orders");
    }

    @AfterEach
    void removeEstate() {
        sample.remove();
    }

    @Test
    void writers_and_readers_leave_an_empty_primary_and_return_to_the_estates() {
        sample.apply("jakarta", "bandung", "surabaya");
        sample.primary(etcd, 1, "bandung");
        sample.awaitLed(BANDUNG);

        String empty = sample.beacon("bandung", "PRIMARY")
                .replace("\"7\"", "\"8\"")
                .replace("\"position\":100", "\"position\":5");
        SampleEstate.quorum(etcd).put(sample.key().beaconKey("bandung"), empty);
        sample.awaitLed(NOWHERE);

        sample.primary(etcd, 1, "bandung");
        sample.awaitLed(BANDUNG);
    }

    @Test
    void a_slice_from_a_backup_is_closed_but_not_in_a_dry_run() {
        sample.admin().resource(RESTORED).inNamespace(sample.namespace()).create();
        dryRun(true);
        soon().until(() -> sample.policy("orders").get().getStatus().observedGeneration() == 2);
        sample.apply("jakarta", "bandung", "surabaya");
        sample.awaitValid("orders");
        var estate = estates.find(sample.key()).orElseThrow();
        soon().until(estate.members()::polledOnce);

        traffic.follow(estate);
        assertEquals("10.10.0.7:5432", sample.target("orders-rw"));

        dryRun(false);
        soon().untilAsserted(() -> assertEquals(NOWHERE, sample.target("orders-rw")));
    }

    private void dryRun(boolean wanted) {
        sample.policy("orders")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"dryRun\": %s}}".formatted(wanted));
    }
}
