package dev.siaga.app;

import static dev.siaga.app.SampleEstate.afterAnotherTry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.operator.EstateRights;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The operator works where it is bound. Elsewhere it is refused, says what it lacks with the command that grants it, and
 * works once that was run.
 */
@QuarkusTest
@TestProfile(WholeOperator.class)
class NarrowRightsIT {
    private static final String OPERATORS = "siaga-system";

    @Inject
    EtcdClient etcd;

    private final KubernetesClient admin = OperatorCity.running().admin();
    private ClusterRoleBinding everywhere;
    private SampleEstate bound;
    private SampleEstate other;

    @BeforeEach
    void bind_the_operator_in_one_of_two_namespaces() {
        bound = SampleEstate.inNewNamespace(admin);
        other = SampleEstate.inNewNamespace(admin, "without-rights-");
        OperatorCity.running().run(EstateRights.grant(bound.namespace(), OPERATORS));
        // The same operator serves the estates of earlier tests.
        admin.namespaces().list().getItems().stream()
                .filter(namespace -> !namespace.isMarkedForDeletion())
                .map(namespace -> namespace.getMetadata().getName())
                .filter(name -> !List.of(bound.namespace(), other.namespace()).contains(name))
                .forEach(name -> bind(name, "as-before"));
        everywhere =
                admin.rbac().clusterRoleBindings().withName(EstateRights.ROLE).get();
        admin.resource(everywhere).delete();
    }

    private void bind(String namespace, String name) {
        admin.resource(new RoleBindingBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", EstateRights.ROLE)
                        .addNewSubject("", "ServiceAccount", "siaga", OPERATORS)
                        .build())
                .serverSideApply();
    }

    @AfterEach
    void bind_it_everywhere() {
        everywhere.getMetadata().setResourceVersion(null);
        admin.resource(everywhere).create();
        bound.policies().delete();
        other.policies().delete();
    }

    @Test
    void an_estate_is_managed_where_the_operator_is_bound_and_elsewhere_once_it_is() {
        for (SampleEstate estate : new SampleEstate[] {bound, other}) {
            estate.apply("orders", "jakarta", "bandung", "surabaya");
            estate.primary(etcd, 1, "bandung");
        }
        String grant = EstateRights.grant(other.namespace(), OPERATORS);

        afterAnotherTry().untilAsserted(() -> assertNotNull(bound.service("orders-rw")));
        other.awaitRefused(grant);
        assertNull(other.service("orders-rw"));
        assertEquals(Optional.empty(), bound.applied().map(Condition::getMessage));

        OperatorCity.running().run(grant);

        afterAnotherTry().untilAsserted(() -> assertNotNull(other.service("orders-rw")));
        afterAnotherTry()
                .untilAsserted(
                        () -> assertEquals("True", other.applied().orElseThrow().getStatus()));
    }

    /** As {@code kubectl delete -f} does it, or the deletion of the namespace. */
    @ParameterizedTest
    @ValueSource(strings = {"siaga-estates", "siaga-helm"})
    void a_policy_can_be_deleted_together_with_the_operators_rights(String binding) {
        bind(other.namespace(), binding);
        var fence = new SampleFence(other);
        fence.setUp();
        var rights = admin.rbac().roleBindings().inNamespace(other.namespace()).withName(binding);
        afterAnotherTry().until(() -> !rights.get().getFinalizers().isEmpty());

        rights.delete();
        other.policy("orders").delete();

        fence.awaitLetGo();
        assertNull(rights.get());
    }

    @Test
    void a_deletion_says_that_it_lacks_rights_of_another_name_and_ends_when_they_are_back() {
        bind(other.namespace(), "as-before");
        var fence = new SampleFence(other);
        fence.setUp();
        other.primary(etcd, 1, "bandung");
        afterAnotherTry().until(() -> other.policy("orders").get().getStatus().epoch() == 1);
        admin.rbac()
                .roleBindings()
                .inNamespace(other.namespace())
                .withName("as-before")
                .delete();

        other.policy("orders").delete();

        String grant = EstateRights.grant(other.namespace(), OPERATORS);
        other.awaitRefused("If permissions are missing, run: " + grant);
        OperatorCity.running().run(grant);
        fence.awaitLetGo();
    }

    @Test
    void a_policy_that_never_had_rights_needs_none_to_go() {
        other.apply("orders", "jakarta", "bandung", "surabaya");
        other.awaitRefused(EstateRights.grant(other.namespace(), OPERATORS));

        other.policy("orders").delete();

        new SampleFence(other).awaitLetGo();
    }
}
