package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.Map;

/** A city whose real objects a test spoils, and puts right again. */
abstract class SpoiledCity {
    static final String NAMESPACE = "jakarta";

    static CliCity city;

    static void config(String part, String instead) {
        String config = part.isEmpty() ? CliCity.CONFIG : CliCity.CONFIG.replace(part, instead);
        annotate("orders-db-config", Map.of("config", config));
    }

    static void lock(Instant time) {
        annotate("orders-db", Map.of("renewTime", time.toString()));
    }

    static void annotate(String name, Map<String, String> annotations) {
        city.permitUntil(NAMESPACE, Instant.now().plusSeconds(13));
        city.client().endpoints().inNamespace(NAMESPACE).withName(name).edit(object -> {
            object.getMetadata().getAnnotations().putAll(annotations);
            return object;
        });
    }

    static void failurePolicy(String policy) {
        city.client()
                .admissionRegistration()
                .v1()
                .validatingAdmissionPolicies()
                .withName("siaga-primacy")
                .edit(p -> {
                    p.getSpec().setFailurePolicy(policy);
                    return p;
                });
    }

    static void member(String node, String version) {
        city.removeMember(NAMESPACE, 1);
        city.member(NAMESPACE, 1, node, version);
    }

    static void restore(String kind) {
        city.load("src/test/resources/cli/estate.yaml").stream()
                .filter(object -> object.getKind().equals(kind))
                .forEach(object ->
                        city.client().resource(object).inNamespace(NAMESPACE).create());
    }

    static Resource<HasMetadata> readers() {
        return city.client().resource("""
                apiVersion: v1
                kind: Service
                metadata: {name: orders-ro, namespace: jakarta}
                spec: {type: ExternalName, externalName: db.example.org}""");
    }

    static void secret(String patch) {
        city.client()
                .secrets()
                .inNamespace(NAMESPACE)
                .withName("orders-db-rest")
                .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
    }

    static void reachable(String status) {
        FailoverPolicy policy = city.policy(NAMESPACE);
        for (Condition condition : policy.getStatus().conditions()) {
            if (condition.getType().equals("QuorumReachable")) {
                condition.setStatus(status);
            }
        }
        HasMetadata stored = policy;
        city.client().resource(stored).updateStatus();
    }
}
