package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.agent.AgentSidecar;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.cli.doctor.FastProfile;
import dev.siaga.lab.NewKinds;
import dev.siaga.lab.Patience;
import dev.siaga.lab.SingleCity;
import dev.siaga.rules.failover.model.Estate;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What {@code adopt} writes where the database isn't a plain StatefulSet's. No maker's operator runs, so nothing restarts. */
class AdoptMakersIT {
    private static final Waiting AT_ONCE = new Waiting(Duration.ZERO, _ -> {});
    private static final String IMAGE = "example.org/siaga:1";

    @TempDir
    private static Path folder;

    private static SingleCity city;
    private static KubernetesClient client;

    @BeforeAll
    static void start() {
        city = SingleCity.start(folder);
        client = city.client();
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @Test
    void zalandos_resource_gets_the_timeouts_that_its_operator_would_undo_and_the_agent() {
        ObjectKind kind = ObjectKind.of(Maker.ZALANDO.kind());
        Site site = patroni("zalando", "db", "cluster-name: db, application: spilo, spilo-role: master");
        create(site, kind, "{\"patroni\": {\"ttl\": 30}}");

        settings(site, true).changes().forEach(change -> change.act().run());
        assertThrows(Problem.class, database(site).preparation().orElseThrow().act()::run);

        JsonNode spec = stored(site, kind).path("spec");
        assertEquals(20, spec.at("/patroni/ttl").asInt());
        assertEquals(IMAGE, spec.at("/initContainers/0/image").asText());
        assertTrue(config(site, "db").contains("siaga_bandung"));
        assertEquals(List.of(), settings(site, true).changes());
    }

    @Test
    void perconas_resource_gets_the_slots_but_no_timeouts_that_restart_the_members() {
        ObjectKind kind = ObjectKind.of(Maker.PERCONA.kind());
        Site site = patroni(
                "percona",
                "db-ha",
                "cluster-name: db-ha, postgres-operator.crunchydata.com/cluster: db, app.kubernetes.io/managed-by: percona");
        create(site, kind, "{}");

        String refusal =
                assertThrows(Problem.class, settings(site, true)::changes).getMessage();
        settings(site, false).changes().forEach(change -> change.act().run());

        assertTrue(refusal.contains("leaderLeaseDurationSeconds: 20"), refusal);
        JsonNode dynamic = stored(site, kind).at("/spec/patroni/dynamicConfiguration");
        assertEquals("primary", dynamic.at("/slots/siaga_bandung/cluster_type").asText());
        assertTrue(dynamic.at("/postgresql/use_slots").asBoolean());
        assertFalse(config(site, "db-ha").contains("siaga_bandung"));
        assertEquals(List.of(), settings(site, false).changes());
    }

    @Test
    void a_statefulset_that_restarts_nothing_itself_loses_a_replica_and_then_no_other_pod() {
        Site site = patroni("on-delete", "db", "cluster-name: db");
        var set = (StatefulSet) client.resource("""
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: on-delete}
                spec:
                  replicas: 2
                  updateStrategy: {type: OnDelete}
                  selector: {matchLabels: {cluster-name: db}}
                  template: {metadata: {labels: {cluster-name: db}}, spec: {containers: [{name: db, image: db}]}}
                """).create();
        pod(site, "db-1", "cluster-name: db", "\"role\": \"replica\", \"replication_state\": \"streaming\"");
        site.cluster().all(Pod.class).forEach(pod -> {
            pod.addOwnerReference(set);
            client.resource(pod).update();
        });

        for (int run = 0; run < 2; run++) {
            assertThrows(
                    Problem.class, database(site).preparation().orElseThrow().act()::run);
        }

        assertEquals(
                List.of("db-0"),
                site.cluster().all(Pod.class).stream()
                        .map(pod -> pod.getMetadata().getName())
                        .toList());
    }

    @Test
    void a_cluster_of_cloudnativepg_gets_its_patch_and_is_asked_to_restart() {
        var kind = new ObjectKind("postgresql.cnpg.io", "v1", "Cluster", "clusters", true);
        Site site = site("cnpg");
        create(site, kind, "{\"instances\": 1}");
        pod(site, "db-1", "cnpg.io/cluster: db, cnpg.io/podRole: instance", "");
        var found = new FoundCluster(
                "cnpg",
                stored(site, kind),
                Optional.of(new Estate.Upstream("10.10.254.10", 5432)),
                Optional.of(IMAGE),
                Optional.empty(),
                ClusterSecrets.read(site.cluster(), stored(site, kind)));
        var init = new InitCloudNativePg("orders", List.of("jakarta"), Map.of("jakarta", found), "siaga-system");

        Change change =
                new CloudNativePgDatabase(site, init, AT_ONCE).preparation().orElseThrow();
        String missing = assertThrows(Problem.class, change.act()::run).getMessage();

        JsonNode annotations = stored(site, kind).at("/metadata/annotations");
        assertTrue(change.restarts() && missing.contains("the phase of the Cluster db"), missing);
        assertTrue(annotations.path(AgentSidecar.ANNOTATION).asText().contains(IMAGE));
        assertTrue(annotations.has("kubectl.kubernetes.io/restartedAt"));
    }

    private static AdoptSettings settings(Site site, boolean fast) {
        var needs = new PatroniNeeds(
                Set.of("siaga_bandung"),
                Optional.empty(),
                Optional.of(FastProfile.PATRONI).filter(_ -> fast),
                fast);
        return new AdoptSettings(site, PatroniSearch.in(site.cluster(), Optional.empty()), needs, AT_ONCE);
    }

    private static PatroniDatabase database(Site site) {
        EstateOptions options = CommandLine.populateCommand(new EstateOptions(), "orders", "--agent-image", IMAGE);
        return new PatroniDatabase(site, PatroniSearch.in(site.cluster(), Optional.empty()), options, AT_ONCE);
    }

    private static Site site(String namespace) {
        client.resource("apiVersion: v1\nkind: Namespace\nmetadata: {name: %s}".formatted(namespace))
                .create();
        client.resource("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default, namespace: %s}"
                        .formatted(namespace))
                .create();
        return new Site("jakarta", new Cluster("jakarta", client, namespace));
    }

    private static Site patroni(String namespace, String scope, String labels) {
        Site site = site(namespace);
        client.resource("""
                apiVersion: v1
                kind: Endpoints
                metadata: {name: %1$s-config, namespace: %2$s, labels: {cluster-name: %1$s}, annotations: {config: '{"ttl": 30}'}}
                """.formatted(scope, namespace)).create();
        pod(site, "db-0", labels, "\"role\": \"primary\", \"state\": \"running\"");
        return site;
    }

    private static void pod(Site site, String name, String labels, String status) {
        var pod = client.resource("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: %s, labels: {%s}, annotations: {status: '{%s}'}}
                spec: {automountServiceAccountToken: false, containers: [{name: db, image: db}]}
                """.formatted(name, site.cluster().namespace(), labels, status))
                .create();
        client.resource(pod).subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
                {"status": {"conditions": [{"type": "Ready", "status": "True"}]}}""");
    }

    /** Defines the kind, and makes its resource {@code db}. */
    private static void create(Site site, ObjectKind kind, String spec) {
        String definition = kind.plural() + "." + kind.group();
        client.resource("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %s}
                spec:
                  group: %s
                  scope: Namespaced
                  names: {kind: %s, plural: %s}
                  versions:
                    - {name: %s, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                """.formatted(definition, kind.group(), kind.name(), kind.plural(), kind.version()))
                .create();
        Patience.until(
                "the kind " + kind.name(),
                Duration.ofMinutes(1),
                () -> NewKinds.established(client.apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName(definition)
                        .get()));
        kind.apply(
                site.cluster(),
                client.getKubernetesSerialization()
                        .unmarshal("""
                {"apiVersion": "%s/%s", "kind": "%s", "metadata": {"name": "db"}, "spec": %s}""".formatted(kind.group(), kind.version(), kind.name(), spec), JsonNode.class));
    }

    private static JsonNode stored(Site site, ObjectKind kind) {
        return kind.find(site.cluster(), "db").orElseThrow();
    }

    private static String config(Site site, String scope) {
        return site.cluster()
                .named(Endpoints.class, scope + "-config")
                .getMetadata()
                .getAnnotations()
                .get("config");
    }
}
