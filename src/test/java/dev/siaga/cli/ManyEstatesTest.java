package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateKey;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No command asks for one estate after the other. */
class ManyEstatesTest {
    private static final int ESTATES = 20;
    private static final String EVERYWHERE = "GET /apis/siaga.dev/v1alpha1/";
    private static final String PERMITS = "GET /apis/coordination.k8s.io/v1/leases.*";
    private static final String PERMIT = """
            {"metadata": {"name": "orders-primacy", "namespace": "NAMESPACE", "annotations": {"siaga.dev/role": "primary", "siaga.dev/epoch": "1"}},
             "spec": {"holderIdentity": "jakarta", "leaseDurationSeconds": 13, "renewTime": "2020-01-01T00:00:00.000000Z"}}""";

    @TempDir
    private Path folder;

    private ImitatedApi api;

    @BeforeEach
    void estates() throws IOException {
        api = new ImitatedApi();
        api.list(EVERYWHERE + "failoverpolicies", inEach("""
                {"apiVersion": "siaga.dev/v1alpha1", "kind": "FailoverPolicy", "metadata": {"name": "orders", "namespace": "NAMESPACE"},
                 "spec": {"cities": ["jakarta", "bandung"]}, "status": {"holder": "bandung", "summary": {"city": "jakarta"}}}"""));
        api.list(EVERYWHERE + "cityclusters", inEach("""
                {"apiVersion": "siaga.dev/v1alpha1", "kind": "CityCluster", "metadata": {"name": "jakarta", "namespace": "NAMESPACE"},
                 "status": {"members": "of-NAMESPACE", "lastSeen": "2020-01-01T00:00:00Z"}}"""));
        api.list(EVERYWHERE + "(incidents|serviceslos)", Stream.empty());
        api.list(
                PERMITS,
                inEach(PERMIT.replaceFirst(
                        "\\{", "{\"apiVersion\": \"coordination.k8s.io/v1\", \"kind\": \"Lease\", ")));
    }

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void the_status_of_all_estates_takes_one_request_for_each_kind() throws IOException {
        String said = api.run(folder, "status -A");

        assertEquals(5, api.requests(".*").size(), said);
        assertEquals(
                ESTATES,
                said.lines().filter(line -> line.endsWith("permit ended")).count(),
                said);
        assertTrue(said.matches("(?s).*shop-07/orders[^/]*of-shop-07 .*"), said);
    }

    @Test
    void a_user_who_may_not_list_in_all_namespaces_gets_the_status_too() throws IOException {
        api.answer(PERMITS, 403, "{}");
        api.answer(EVERYWHERE + "cityclusters", 403, "{}");
        api.answer("GET .*/leases/orders-primacy", 200, PERMIT);
        api.list(EVERYWHERE + "namespaces/.*/cityclusters", Stream.empty());
        api.hold("GET .*/leases/orders-primacy");

        String said = api.run(folder, "status -A");

        assertEquals(
                ESTATES,
                said.lines().filter(line -> line.endsWith("permit ended")).count(),
                said);
        assertTrue(api.cameTogether());
    }

    @Test
    void the_incidents_of_all_estates_take_one_request_for_each_kind() throws IOException {
        String said = api.run(folder, "incident list -A");

        assertEquals(3, api.requests(".*").size(), said);
        assertEquals(
                ESTATES,
                said.lines()
                        .filter(line -> line.endsWith("are open in bandung"))
                        .count(),
                said);
    }

    @Test
    void doctor_asks_for_several_rights_at_a_time_however_few_processors_there_are() {
        api.answer("POST .*/subjectaccessreviews", 201, "{\"status\": {\"allowed\": true}}");
        api.hold("POST .*/subjectaccessreviews");

        try (Cluster cluster = api.cluster()) {
            new OperatorRights(cluster, "siaga-system").facts(new EstateKey("shop", "orders"), false);
        }

        assertTrue(api.cameTogether());
    }

    @Test
    void several_estates_are_handed_back_at_a_time_and_each_by_its_primary_city_first() {
        api.hold("DELETE .*/failoverpolicies/orders");
        List<String> told = new CopyOnWriteArrayList<>();

        try (Cluster cluster = api.cluster()) {
            UninstallEstate.deleteAll(
                    UninstallEstate.all(List.of(new Site("jakarta", cluster), new Site("bandung", cluster))),
                    waiting(),
                    change -> {
                        change.act().run();
                        told.add(change.line());
                    });
        }

        assertTrue(api.cameTogether());
        assertEquals(2 * ESTATES, told.size());
        inEach("delete the FailoverPolicy NAMESPACE/orders")
                .forEach(what -> assertTrue(told.indexOf("bandung: " + what) < told.indexOf("jakarta: " + what), what));
    }

    @Test
    void the_objects_of_one_kind_are_deleted_together_and_before_the_next_kind() {
        api.answer(
                "GET .*/(rolebindings|roles)/siaga", 200, "{\"kind\": \"Any\", \"metadata\": {\"name\": \"siaga\"}}");
        api.hold("DELETE .*/rolebindings/siaga");
        List<Removal.Target> targets = Stream.of(ObjectKind.of(RoleBinding.class), ObjectKind.of(Role.class))
                .flatMap(kind -> inEach("NAMESPACE").map(namespace -> new Removal.Target(kind, namespace, "siaga")))
                .toList();

        try (Cluster cluster = api.cluster()) {
            Change change = new Removal(new Site("jakarta", cluster), "the rights", targets)
                    .change(waiting())
                    .orElseThrow();
            assertTrue(assertThrows(Problem.class, change.act()::run)
                    .getMessage()
                    .contains("RoleBinding shop-00/siaga is still there"));
        }

        assertTrue(api.cameTogether());
        assertEquals(
                api.requests("DELETE .*/rolebindings/.*"),
                api.requests("DELETE .*").subList(0, ESTATES));
    }

    @Test
    void the_databases_that_are_left_are_looked_at_together() {
        api.list("GET .*/pods", Stream.empty());
        api.hold("GET .*/pods");

        try (Cluster cluster = api.cluster()) {
            new LeftDatabases(new Site("jakarta", cluster)).awaitDisarmed(waiting());
        }

        assertTrue(api.cameTogether());
    }

    private static Waiting waiting() {
        return new Waiting(Duration.ZERO, _ -> {});
    }

    private static Stream<String> inEach(String text) {
        return IntStream.range(0, ESTATES).mapToObj(number -> text.replace("NAMESPACE", "shop-%02d".formatted(number)));
    }
}
