package dev.siaga.app;

import static dev.siaga.app.SampleEstate.afterAnotherTry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.lab.HouseRule;
import dev.siaga.lab.Patience;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rule of the house refuses something of each kind's: the operator says so, goes on with all the rest, and writes it once the rule is gone. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class RefusedWritesIT {
    /** Two instances of the service that the sample's Jakarta has, on one Node; an incident; and a level that no Prometheus can tell anything of. */
    private static final String MORE = """
            apiVersion: v1
            kind: Node
            metadata: {name: %1$s}
            ---
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: default}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: api-1, labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}}
            spec: {nodeName: %1$s, containers: [{name: api, image: api}]}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: api-2, labels: {app.kubernetes.io/name: api, app.kubernetes.io/component: main}}
            spec: {nodeName: %1$s, containers: [{name: api, image: api}]}
            ---
            apiVersion: siaga.dev/v1alpha1
            kind: Incident
            metadata: {name: slow}
            spec: {title: Checkout is slow, severity: SEV3, declared: {by: dewi, at: "2026-11-20T12:00:00Z"}}
            ---
            apiVersion: siaga.dev/v1alpha1
            kind: ServiceSLO
            metadata: {name: api}
            spec:
              service: api
              evaluateEvery: 1s
              blindAfter: 2s
              objective: 90
              window: {length: 1h}
              prometheus: {urls: ["http://127.0.0.1:9"]}
              indicator: {ratio: {bad: bad_total, total: all_total}}
              tiers: [{name: fast, severity: SEV2, burnRate: 5, longWindow: 30s, shortWindow: 5s}]
            """;

    @Inject
    EtcdClient etcd;

    private final KubernetesClient admin = OperatorCity.running().admin();
    private SampleEstate sample;
    private HouseRule rule;

    @BeforeEach
    void refuse() {
        sample = SampleEstate.inNewNamespace(admin);
        rule = HouseRule.refusing(
                admin, sample.namespace(), "services", "events", "policy/poddisruptionbudgets", "siaga.dev/incidents");
    }

    @AfterEach
    void remove() {
        rule.close();
        sample.policies().delete();
        admin.nodes().withName(sample.namespace()).delete();
    }

    @Test
    void whatIsRefusedHoldsUpNothingElseIsToldAndIsWrittenOnceTheRuleIsGone() {
        sample.apply("orders", "jakarta", "bandung", "surabaya");
        admin.load(new ByteArrayInputStream(MORE.formatted(sample.namespace()).getBytes(StandardCharsets.UTF_8)))
                .inNamespace(sample.namespace())
                .create();
        sample.primary(etcd, 1, "bandung");

        awaitRefused("FailoverPolicy", "orders", "Service orders-rw: ");
        awaitRefused("CityCluster", "jakarta", "PodDisruptionBudget orders-api-main: ");
        awaitRefused("Incident", "slow", "its Events: ");
        awaitRefused("ServiceSLO", "api", "the Incident of blind/jakarta/");

        sample.primary(etcd, 2, "surabaya");
        afterAnotherTry().untilAsserted(() -> assertEquals("10.30.254.10:5432", sample.target("orders-rw")));
        afterAnotherTry()
                .untilAsserted(() -> assertEquals(
                        2, sample.policy("orders").get().getStatus().epoch(), "the operator goes on deciding"));
        assertNull(sample.service("orders-rw"));

        rule.close();

        awaitApplied("FailoverPolicy", "orders");
        awaitApplied("CityCluster", "jakarta");
        Patience.until(
                "the incident to tell it before its usual minute has passed",
                Duration.ofSeconds(40),
                () -> "True".equals(applied("Incident", "slow").get("status")));
        awaitApplied("ServiceSLO", "api");
        assertNotNull(sample.service("orders-rw"));
    }

    private void awaitRefused(String kind, String name, String what) {
        afterAnotherTry().untilAsserted(() -> {
            Map<?, ?> applied = applied(kind, name);
            assertEquals("False Refused", applied.get("status") + " " + applied.get("reason"));
            String message = applied.get("message").toString();
            assertTrue(message.contains(what) && message.contains(HouseRule.WORDS), message);
        });
    }

    private void awaitApplied(String kind, String name) {
        afterAnotherTry()
                .untilAsserted(() -> assertEquals("True", applied(kind, name).get("status"), () -> kind + " " + name));
    }

    private Map<?, ?> applied(String kind, String name) {
        GenericKubernetesResource resource = admin.genericKubernetesResources("siaga.dev/v1alpha1", kind)
                .inNamespace(sample.namespace())
                .withName(name)
                .get();
        return ((List<?>) resource.get("status", "conditions"))
                .stream()
                        .map(condition -> (Map<?, ?>) condition)
                        .filter(condition -> "Applied".equals(condition.get("type")))
                        .findFirst()
                        .orElseThrow();
    }
}
