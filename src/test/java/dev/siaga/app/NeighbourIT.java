package dev.siaga.app;

import static java.net.http.HttpResponse.BodyHandlers.discarding;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.notify.Receiver;
import dev.siaga.adapter.patroni.RealPatroni;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.estate.EstateKey;
import dev.siaga.fence.Permits;
import dev.siaga.lab.Tools;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** What somebody who may edit one namespace gets of the others through the operator: nothing. A real API server, a real Patroni, and all of the operator. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class NeighbourIT {
    private final KubernetesClient admin = OperatorCity.running().admin();

    /** Goes with the sandbox: a database may still write there. */
    @TempDir(cleanup = CleanupMode.NEVER)
    private Path folder;

    @Inject
    Permits permits;

    @TestHTTPResource("/view")
    URI view;

    @Test
    void no_incident_makes_the_patroni_of_another_namespace_act() throws Exception {
        create("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: %1$s}
                ---
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: default, namespace: %1$s}
                """.formatted(RealPatroni.NAMESPACE));
        SampleEstate own = SampleEstate.inNewNamespace(admin);
        try (var patroni = new RealPatroni(
                OperatorCity.running().city(), Tools.installed().patroni(), folder, 3, Optional.empty())) {
            // A reload writes into the data folder: while initdb makes that, Patroni may give up.
            soon().until(patroni::accepts);
            URI order = patroni.address().resolve("/reload");
            soon().until(() -> post(order) == 202); // it obeys whoever reaches it, whatever is sent

            create("""
                    apiVersion: v1
                    kind: ConfigMap
                    metadata: {name: siaga-notifications, namespace: %1$s}
                    data:
                      notifications.yaml: |
                        sinks: {neighbour: {cloudEvents: {url: "%2$s"}}}
                        routes: [{sinks: [neighbour]}]
                    ---
                    apiVersion: siaga.dev/v1alpha1
                    kind: Incident
                    metadata: {name: api-1, namespace: %1$s}
                    spec:
                      title: Orders fail
                      severity: SEV3
                      declared: {by: Dewi, at: "2026-12-20T08:00:00Z"}
                    """.formatted(own.namespace(), order));

            soon().untilAsserted(() -> {
                Condition notified = condition(
                        admin.resources(Incident.class)
                                .inNamespace(own.namespace())
                                .withName("api-1")
                                .get()
                                .getStatus()
                                .conditions(),
                        "Notified");
                assertEquals("False", notified.getStatus(), notified::getMessage);
                assertTrue(notified.getMessage().contains("where Patroni listens"), notified::getMessage);
            });
            patroni.stop();
        }
    }

    @Test
    void no_service_level_gets_patronis_login() {
        SampleEstate estate = SampleEstate.inNewNamespace(admin);
        estate.apply("jakarta");
        try (var collector = new Receiver()) {
            create("""
                    apiVersion: v1
                    kind: Secret
                    metadata: {name: orders-db-rest, namespace: %1$s}
                    stringData: {username: siaga, password: s3cret, token: s3cret}
                    ---
                    apiVersion: siaga.dev/v1alpha1
                    kind: ServiceSLO
                    metadata: {name: api, namespace: %1$s}
                    spec:
                      service: api
                      evaluateEvery: 1s
                      objective: 90
                      indicator: {ratio: {bad: bad, total: total}}
                      prometheus: {urls: ["%2$s"], bearerSecret: orders-db-rest}
                    """.formatted(estate.namespace(), collector.url()));

            soon().untilAsserted(() -> {
                Condition evaluated = condition(
                        admin.resources(ServiceSLO.class)
                                .inNamespace(estate.namespace())
                                .withName("api")
                                .get()
                                .getStatus()
                                .conditions(),
                        "Evaluated");
                assertTrue(
                        evaluated.getMessage().contains("the Secret orders-db-rest is for patroni"),
                        evaluated::getMessage);
            });
            assertEquals(List.of(), collector.requests());
        }
    }

    @Test
    void an_edited_scope_moves_neither_the_fence_nor_who_is_a_member() {
        SampleEstate estate = SampleEstate.inNewNamespace(admin);
        estate.apply("orders", "jakarta", "bandung", "surabaya");
        estate.awaitValid("orders");
        EstateKey key = estate.key();
        assertTrue(permits.replace(key, "jakarta", permits.read(key), new Permit.Standby(1), Duration.ofSeconds(6)));
        soon().untilAsserted(() -> assertEquals(Map.of("cluster-name", "orders-db"), guarded(estate)));
        create("""
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: default, namespace: %1$s}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: shop-0, namespace: %1$s, labels: {cluster-name: shop}}
                spec: {containers: [{name: shop, image: shop}]}
                """.formatted(estate.namespace()));

        admin.resource(estate.city("jakarta"))
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"patroni\": {\"scope\": \"shop\"}}}");

        estate.awaitInvalid("orders", "spec.patroni.scopeLabel and scope are fixed");
        assertEquals(Map.of("cluster-name", "orders-db"), guarded(estate));
        assertNotNull(
                admin.pods().inNamespace(estate.namespace()).withName("shop-0").get());
    }

    @Test
    void junk_tokens_keep_nobody_else_from_the_page() throws Exception {
        SampleEstate estate = SampleEstate.inNewNamespace(admin);
        create("""
                apiVersion: v1
                kind: ServiceAccount
                metadata: {name: reader, namespace: %1$s}
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: reader, namespace: %1$s}
                rules: [{apiGroups: [siaga.dev], resources: [failoverpolicies], verbs: [get]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: reader, namespace: %1$s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
                subjects: [{kind: ServiceAccount, name: reader}]
                """.formatted(estate.namespace()));
        estate.apply("orders", "jakarta", "bandung", "surabaya");
        // Two tokens, because the operator remembers one that it has checked.
        String known = OperatorCity.running().city().serviceAccountToken(estate.namespace(), "reader");
        String token = OperatorCity.running().city().serviceAccountToken(estate.namespace(), "reader");
        try (var http = HttpClient.newHttpClient()) {
            soon().until(() -> http.send(asked(known, "192.0.2.8"), HttpResponse.BodyHandlers.ofString())
                    .body()
                    .contains(estate.namespace()));
            var junk = IntStream.range(0, 100)
                    .mapToObj(each -> http.sendAsync(asked("junk-" + each, "192.0.2.9"), discarding()))
                    .toList();

            assertEquals(200, http.send(asked(token, "192.0.2.7"), discarding()).statusCode());
            assertTrue(
                    junk.stream().anyMatch(answer -> answer.join().statusCode() == 503), "whoever tries so many waits");
        }
    }

    /** Behind a proxy, as an ingress is. */
    private HttpRequest asked(String token, String from) {
        return HttpRequest.newBuilder(view)
                .header("Authorization", "Bearer " + token)
                .header("X-Forwarded-For", "10.9.9.9, " + from)
                .build();
    }

    private Map<String, String> guarded(SampleEstate estate) {
        return admin.admissionRegistration()
                .v1()
                .validatingAdmissionPolicyBindings()
                .withName(estate.key().bindingName())
                .get()
                .getSpec()
                .getMatchResources()
                .getObjectSelector()
                .getMatchLabels();
    }

    private static int post(URI order) throws Exception {
        var request = HttpRequest.newBuilder(order)
                .POST(HttpRequest.BodyPublishers.ofString("{\"specversion\": \"1.0\"}"))
                .build();
        try (var http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode();
        }
    }

    private static Condition condition(List<Condition> all, String type) {
        return all.stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst()
                .orElseThrow();
    }

    private void create(String manifests) {
        admin.load(new ByteArrayInputStream(manifests.getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    private static ConditionFactory soon() {
        return await().ignoreExceptions().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(200));
    }
}
