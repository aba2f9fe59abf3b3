package dev.siaga.app;

import static dev.siaga.app.SampleEstate.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.QuorumKeys;
import dev.siaga.estate.GivenEstate;
import dev.siaga.fence.AdmissionManifest;
import dev.siaga.lab.Force;
import dev.siaga.lab.Patience;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.quorum.QuorumDocuments.EpochDocument;
import dev.siaga.rules.failover.model.EpochRecord;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Jakarta's policy is deleted, with the whole operator, a real API server and a real quorum. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class DeletionIT {
    @Inject
    EtcdClient etcd;

    private final KubernetesClient admin = OperatorCity.running().admin();
    private SampleEstate sample;
    private SampleFence fence;
    private QuorumKeys quorum;

    @BeforeEach
    void new_namespace() {
        sample = SampleEstate.inNewNamespace(admin);
        fence = new SampleFence(sample);
        quorum = SampleEstate.quorum(etcd);
    }

    @AfterEach
    void resume_quorum() {
        OperatorCity.running().resumeQuorum();
    }

    @Test
    void patroni_is_left_unguarded_and_nobody_may_be_promoted() {
        fence.setUp();
        quorum.put(sample.key().epochKey(), sample.epoch(3, "jakarta"));
        soon().until(() -> beacon().isPresent());

        sample.policy("orders").delete();

        fence.awaitLetGo();
        assertEquals(Optional.empty(), beacon());
        assertTrue(last().retired());
    }

    @Test
    void the_policy_stays_until_the_quorum_has_heard_of_it_and_says_so() {
        fence.setUp();
        assertEquals(List.of("siaga.dev/primacy"), sample.policy("orders").get().getFinalizers());
        OperatorCity.running().stallQuorum();

        sample.policy("orders").delete();

        soon().until(() -> sample.event("DeletionWaitsForQuorum").isPresent());
        sample.awaitRefused("its deletion: the policy can't be deleted while the quorum doesn't answer");
        assertTrue(fence.binds());
        OperatorCity.running().resumeQuorum();
        fence.awaitLetGo();
    }

    /** As an operator finds it that starts after {@code kubectl delete -f}. */
    @Test
    void a_policy_without_its_cities_takes_its_fence_with_it() {
        sample.apply("orders");
        sample.awaitInvalid("orders", "there is no CityCluster jakarta");
        fence.permit();
        var local = GivenEstate.of(sample.key(), GivenEstate.JAKARTA).local();
        admin.resource(AdmissionManifest.binding(sample.key(), local)).create();
        sample.holder(quorum, 3, "jakarta");

        sample.policy("orders").delete();

        fence.awaitLetGo();
        assertTrue(last().retired());
        assertEquals(Optional.empty(), holder());
    }

    @Test
    void a_policy_that_was_never_valid_goes_without_the_quorum() {
        sample.apply("orders");
        sample.awaitInvalid("orders", "there is no CityCluster jakarta");
        OperatorCity.running().stallQuorum();

        sample.policy("orders").delete();

        fence.awaitLetGo();
    }

    /** No controller runs here: the test deletes what is in the namespace. */
    @Test
    void with_its_namespace_the_primary_city_leaves_the_estate_to_the_others() {
        sample.apply("orders");
        sample.awaitInvalid("orders", "there is no CityCluster jakarta");
        fence.permit();
        sample.holder(quorum, 3, "jakarta");
        EpochRecord before = last();
        Pod member = member();

        admin.namespaces().withName(sample.namespace()).delete();
        sample.policy("orders").delete();

        soon().until(() -> holder().isEmpty());
        Patience.throughout(Duration.ofSeconds(3), () -> assertTrue(fence.permits()));
        Force.delete(admin.resource(member));
        fence.awaitLetGo();
        assertFalse(last().retired());
        assertEquals(before.fenceGrace().plus(before.lease()), last().fenceGrace());
    }

    private Pod member() {
        admin.resource(new ServiceAccountBuilder()
                        .withNewMetadata()
                        .withName("default")
                        .withNamespace(sample.namespace())
                        .endMetadata()
                        .build())
                .serverSideApply();
        return admin.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName("orders-db-0")
                        .withNamespace(sample.namespace())
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("patroni")
                        .withImage("patroni")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
    }

    private Optional<String> beacon() {
        return quorum.read(sample.key().beaconKey("jakarta"));
    }

    private Optional<String> holder() {
        return quorum.read(sample.key().holderKey());
    }

    private EpochRecord last() {
        return quorum.read(sample.key().epochKey())
                .flatMap(text -> QuorumDocuments.read(text, EpochDocument.class))
                .orElseThrow()
                .parse();
    }
}
