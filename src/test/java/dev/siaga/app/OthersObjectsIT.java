package dev.siaga.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.lab.Patience;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects that were there before Siaga or that somebody edits, and two that it would make for the same Pods. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class OthersObjectsIT {
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    private static final Duration SOON = Duration.ofSeconds(90);
    /** The operator looks at a city's budgets at least every four seconds. */
    private static final Duration TWO_TURNS = Duration.ofSeconds(9);

    @Inject
    EtcdClient etcd;

    private final KubernetesClient admin = OperatorCity.running().admin();
    private SampleEstate sample;

    @BeforeEach
    void twoInstances() {
        sample = SampleEstate.inNewNamespace(admin);
        create("{apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}");
        Stream.of("api-1", "api-2").forEach(name -> create("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}}
                spec: {containers: [{name: api, image: api}]}""".formatted(name)));
    }

    @AfterEach
    void remove() {
        sample.policies().delete();
    }

    @Test
    void a_service_with_a_selector_stays_as_it_is_and_is_told_until_that_is_removed() {
        HasMetadata theirs = create("""
                apiVersion: v1
                kind: Service
                metadata: {name: orders-rw}
                spec: {selector: {role: primary}, ports: [{name: db, port: 5432}]}""");
        sample.apply("orders", "jakarta", "bandung", "surabaya");
        sample.primary(etcd, 1, "bandung");

        soon("the refusal", () -> applied(policys()).startsWith("False"));
        assertTrue(applied(policys()).contains("Service orders-rw: it has a selector"), () -> applied(policys()));
        assertEquals(version(theirs), version(sample.service("orders-rw")));

        admin.resource(theirs).patch(MERGE, "{\"spec\": {\"selector\": null}}");

        soon("its end", () -> applied(policys()).startsWith("True"));
        assertEquals(
                List.of("postgresql"),
                sample.service("orders-rw").getSpec().getPorts().stream()
                        .map(ServicePort::getName)
                        .toList());
    }

    @Test
    void a_budget_with_siagas_name_is_never_taken_over() {
        String budget = """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: %s}
                spec: {minAvailable: 2, selector: {matchLabels: {app: theirs}}}""";
        List<String> theirs = Stream.of("orders-api-main", "orders-members")
                .map(name -> version(create(budget.formatted(name))))
                .toList();
        sample.apply("orders", "jakarta", "bandung", "surabaya");

        soon("the refusal", () -> applied(citys()).startsWith("False"));

        assertTrue(
                applied(citys()).contains("PodDisruptionBudget orders-api-main: somebody else's has this name"),
                () -> applied(citys()));
        soon("a look at the members", () -> !said(citys(), "Placed").isEmpty());
        assertEquals(theirs, budgets().map(OthersObjectsIT::version).toList());
    }

    @Test
    void a_dry_run_makes_no_budget_and_two_services_of_the_same_pods_keep_one() {
        sample.apply("orders", "jakarta");
        sample.policy("orders").patch(MERGE, "{\"spec\": {\"dryRun\": true}}");
        String main = "\"main\": {\"matchLabels\": {\"app.kubernetes.io/name\": \"api\"}, \"port\": 8080}";
        admin.resources(CityCluster.class)
                .inNamespace(sample.namespace())
                .withName("jakarta")
                .patch(
                        MERGE,
                        "{\"spec\": {\"services\": [{\"name\": \"web\", %s}, {\"name\": \"api\", %s}]}}"
                                .formatted(main, main));
        sample.apply("bandung", "surabaya");
        soon("a look at the instances", () -> !said(citys(), "ServicesPlaced").isEmpty());
        assertEquals(List.of(), budgets().toList());

        sample.policy("orders").patch(MERGE, "{\"spec\": {\"dryRun\": false}}");

        soon("one budget for the instances", () -> ofServices().size() == 1);
        Patience.untilSteady(
                "that it stays", TWO_TURNS, SOON, () -> ofServices().size() == 1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"minAvailable\": 0, \"maxUnavailable\": null}",
                "{\"selector\": {\"matchExpressions\": [{\"key\": \"none\", \"operator\": \"Exists\"}]}}"
            })
    void an_edit_of_siagas_own_budget_is_undone(String edit) {
        sample.apply("orders", "jakarta", "bandung", "surabaya");
        var budget = admin.policy()
                .v1()
                .podDisruptionBudget()
                .inNamespace(sample.namespace())
                .withName("orders-api-main");
        soon("the budget", () -> budget.get() != null);
        var wanted = budget.get().getSpec();

        assertNotEquals(
                wanted, budget.patch(MERGE, "{\"spec\": %s}".formatted(edit)).getSpec());

        soon("its repair", () -> budget.get().getSpec().equals(wanted));
    }

    private List<String> ofServices() {
        return budgets()
                .map(budget -> budget.getMetadata().getName())
                .filter(name -> name.endsWith("-main"))
                .toList();
    }

    private Stream<PodDisruptionBudget> budgets() {
        return admin.policy().v1().podDisruptionBudget().inNamespace(sample.namespace()).list().getItems().stream();
    }

    private HasMetadata create(String manifest) {
        HasMetadata object = admin.getKubernetesSerialization().unmarshal("---\n" + manifest);
        return admin.resource(object).inNamespace(sample.namespace()).create();
    }

    private Stream<Condition> policys() {
        return Stream.ofNullable(sample.policy("orders").get().getStatus())
                .flatMap(status -> status.conditions().stream());
    }

    private Stream<Condition> citys() {
        return Stream.ofNullable(sample.city("jakarta").getStatus()).flatMap(status -> status.conditions().stream());
    }

    private static String applied(Stream<Condition> conditions) {
        return said(conditions, "Applied");
    }

    /** Status and message; empty while there is no such condition. */
    private static String said(Stream<Condition> conditions, String type) {
        return conditions
                .filter(condition -> condition.getType().equals(type))
                .map(condition -> condition.getStatus() + " " + condition.getMessage())
                .findFirst()
                .orElse("");
    }

    private static String version(HasMetadata object) {
        return object.getMetadata().getResourceVersion();
    }

    private static void soon(String what, Callable<Boolean> condition) {
        Patience.until(what, SOON, condition);
    }
}
