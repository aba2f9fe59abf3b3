package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.incident.OperatorProcess;
import dev.siaga.lab.Niceness;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import dev.siaga.operator.Shard;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two packaged operators in one city: the default shard, and the shard "b" with room for one estate. Only "b" reaches the quorum. */
class ShardsIT {
    private static final Duration SOON = Duration.ofSeconds(120);

    @TempDir
    private static Path folder;

    private static SingleCity api;
    private static OperatorProcess first;
    private static OperatorProcess second;

    @BeforeAll
    static void start() throws IOException {
        api = SingleCity.startWithQuorum(folder);
        api.prepareForOperator();
        first = new OperatorProcess(api, folder);
        first.start(OperatorProcess.AS_IN_THE_LAB);
        Path certificates = Files.createDirectories(folder.resolve("certificates"));
        Files.copy(api.quorumCredentials().resolve("ca.crt"), certificates.resolve("ca.crt"));
        Files.copy(api.quorumCredentials().resolve("client.crt"), certificates.resolve("tls.crt"));
        Files.copy(api.quorumCredentials().resolve("client.key"), certificates.resolve("tls.key"));
        second = new OperatorProcess(api, Files.createDirectories(folder.resolve("b")), 1);
        second.start(
                OperatorProcess.AS_IN_THE_LAB,
                List.of(
                        "-Dsiaga.certificates=" + certificates,
                        "-Dsiaga.quorum.endpoints=" + String.join(",", SingleCity.quorumEndpoints()),
                        "-Dsiaga.shard=b",
                        "-Dsiaga.max-estates=1"));
        Niceness.reset(second.pid());
        soon(() -> assertNotNull(api.client()
                .leases()
                .inNamespace("siaga-system")
                .withName("siaga-leader-b")
                .get()));
    }

    @AfterAll
    static void stop() {
        second.close();
        first.close();
        api.close();
    }

    @Test
    void a_shard_takes_estates_up_to_its_limit_and_the_next_one_when_there_is_room() {
        estate("older", "b");
        soon(() -> assertEquals("Assigned", reason("older", "ShardAssigned")));
        assertEquals(Optional.of(new Shard("b")), Shards.owner(policy("older").get()));

        estate("younger", "b");
        soon(() -> assertEquals("EstateLimitReached", reason("younger", "Ready")));
        assertEquals(Optional.empty(), Shards.owner(policy("younger").get()));
        soon(() -> assertTrue(second.metrics().contains("siaga_shard_estates_refused{shard=\"b\"} 1")));

        policy("younger")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"siaga.dev/shard\": \"b\"}}}");
        Patience.throughout(
                Duration.ofSeconds(4),
                () -> assertTrue(second.metrics().contains("siaga_shard_estates{shard=\"b\"} 1")));
        assertEquals("EstateLimitReached", reason("younger", "Ready"));

        policy("older").delete();
        policy("older").patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"finalizers\": null}}");
        soon(() -> assertEquals("Assigned", reason("younger", "ShardAssigned")));

        // Without a quorum the default shard can't show that it is able to run the estate.
        label("younger", "default");
        soon(() -> assertEquals("WaitingForShard", reason("younger", "ShardAssigned")));
        Patience.throughout(
                Duration.ofSeconds(18),
                () -> assertEquals(
                        Optional.of(new Shard("b")),
                        Shards.owner(policy("younger").get())));

        // A policy from a backup has no status. Its permit shows that it is managed.
        estate("restored", "b", """
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: %s, namespace: restored, annotations: {siaga.dev/role: standby, siaga.dev/epoch: "1"}}
                """.formatted(new EstateKey("restored", "orders").permitName()));
        soon(() -> assertEquals("Assigned", reason("restored", "ShardAssigned")));
    }

    @Test
    void the_default_shard_runs_an_estate_whose_label_names_no_shard() {
        estate("mistyped", "bb");

        soon(() -> assertEquals("WaitingForShard", reason("mistyped", "ShardAssigned")));
        soon(() -> assertTrue(first.metrics().contains("namespace=\"mistyped\"")));
    }

    @Test
    void the_incidents_of_a_namespace_follow_its_label() {
        String open = "siaga_incidents_open{namespace=\"shop\",severity=\"SEV2\"} 1";
        namespace("shop", "default");
        api.client()
                .resource("""
                apiVersion: siaga.dev/v1alpha1
                kind: Incident
                metadata: {name: api-1, namespace: shop}
                spec: {severity: SEV2, title: The API is slow, declared: {by: Budi, at: "%s"}}
                """.formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS)))
                .create();
        soon(() -> assertTrue(first.metrics().contains(open)));
        soon(() -> assertFalse(second.metrics().contains(open)));

        label("shop", "b");

        soon(() -> assertTrue(second.metrics().contains(open)));
        soon(() -> assertFalse(first.metrics().contains(open)));
    }

    private static void estate(String namespace, String shard, String... before) {
        namespace(namespace, shard);
        Stream.of(before).forEach(object -> api.client().resource(object).create());
        for (String city : List.of("jakarta", "bandung", "surabaya")) {
            api.client().resource("""
                    apiVersion: siaga.dev/v1alpha1
                    kind: CityCluster
                    metadata: {name: %1$s, namespace: %2$s}
                    spec: {patroni: {scope: orders-db}, streaming: {host: %1$s.example.org}}
                    """.formatted(city, namespace)).create();
        }
        api.client().resource("""
                apiVersion: siaga.dev/v1alpha1
                kind: FailoverPolicy
                metadata: {name: orders, namespace: %s}
                spec: {cities: [jakarta, bandung, surabaya], preferredPrimary: jakarta}
                """.formatted(namespace)).create();
    }

    private static void namespace(String name, String shard) {
        api.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .addToLabels(Shard.KEY, shard)
                        .endMetadata()
                        .build())
                .create();
    }

    private static void label(String namespace, String shard) {
        api.client()
                .namespaces()
                .withName(namespace)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"labels\": {\"%s\": \"%s\"}}}".formatted(Shard.KEY, shard));
    }

    private static Resource<FailoverPolicy> policy(String namespace) {
        return api.client()
                .resources(FailoverPolicy.class)
                .inNamespace(namespace)
                .withName("orders");
    }

    private static String reason(String namespace, String type) {
        return Stream.ofNullable(policy(namespace).get().getStatus())
                .flatMap(status -> status.conditions().stream())
                .filter(condition -> condition.getType().equals(type))
                .map(Condition::getReason)
                .findFirst()
                .orElse("no such condition");
    }

    private static void soon(Patience.Attempt assertion) {
        Patience.untilDone("what the operators are to do", SOON, assertion, _ -> true);
    }
}
