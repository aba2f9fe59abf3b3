package dev.siaga.app;

import static dev.siaga.app.SampleEstate.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.lab.Force;
import dev.siaga.primacy.FailoverPolicyReconciler;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A policy is deleted, and the next one has its name. The operator runs through all of it. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class AppliedAgainIT {
    @Inject
    MeterRegistry metrics;

    @Inject
    EstateRegistry estates;

    @Inject
    FailoverPolicyReconciler reconciler;

    private final KubernetesClient admin = OperatorCity.running().admin();
    private SampleEstate sample;

    @BeforeEach
    void new_estate() {
        sample = SampleEstate.inNewNamespace(admin);
        sample.apply("orders", "jakarta", "bandung", "surabaya");
        sample.awaitValid("orders");
    }

    @AfterEach
    void remove_estate() {
        OperatorCity.running().resumeQuorum();
        sample.remove();
    }

    @Test
    void a_policy_whose_finalizer_is_removed_by_hand_leaves_no_metric() {
        soon().until(() -> meters().contains("siaga.level"));

        deleteByForce();

        soon().untilAsserted(() -> assertEquals(List.of(), meters()));
    }

    @Test
    void the_next_estate_gets_an_incident_of_its_own_for_the_same_cause() {
        OperatorCity.running().stallQuorum();
        soon().until(this::quorumIncident);
        deleteByForce();
        admin.resources(Incident.class).inNamespace(sample.namespace()).delete();
        assertFalse(quorumIncident());

        sample.apply("orders");

        soon().until(this::quorumIncident);
    }

    /** The reconciler's watch and the registry's are two, and one may be far behind. */
    @Test
    void a_late_look_at_the_deleted_policy_does_not_stop_the_next_one() {
        FailoverPolicy deleted = sample.policy("orders").get();
        deleteByForce();
        OperatorCity.running().resumeQuorum();
        sample.apply("orders");
        sample.awaitValid("orders");

        var next = reconciler.cleanup(deleted, null);

        assertFalse(estates.find(sample.key()).orElseThrow().stopped());
        assertTrue(next.getScheduleDelay().isPresent(), "it may be the registry that is behind");
    }

    private boolean quorumIncident() {
        return admin.resources(Incident.class).inNamespace(sample.namespace()).list().getItems().stream()
                .anyMatch(incident -> incident.getSpec().cause().startsWith("quorum/"));
    }

    /** Leaves the quorum stalled. With it, the operator could finish the deletion first. */
    private void deleteByForce() {
        OperatorCity.running().stallQuorum();
        sample.policy("orders").delete();
        Force.dropFinalizers(sample.policy("orders"));
        soon().until(() -> estates.find(sample.key()).isEmpty());
    }

    /** Refusals have no label {@code policy}, and end by themselves. */
    private List<String> meters() {
        return metrics.getMeters().stream()
                .map(meter -> meter.getId())
                .filter(id -> sample.namespace().equals(id.getTag("namespace")) && id.getTag("policy") != null)
                .map(id -> id.getName())
                .toList();
    }
}
