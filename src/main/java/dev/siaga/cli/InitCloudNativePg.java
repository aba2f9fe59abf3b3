package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.AgentSidecar;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.failover.model.Estate;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code init} writes for CloudNativePG: the estate's manifests, and the patch that prepares a city's Cluster.
 *
 * @param found by city. It isn't empty
 */
record InitCloudNativePg(String estate, List<String> cities, Map<String, FoundCluster> found, String operators) {
    /** With both, the primary survives the same pause of the quorum. The fast one needs a faster network and better clocks. */
    private static final String FAST_LEASE = "lease: {duration: 8s, renewEvery: 1s, margin: 1s}";

    private static final String STANDARD_LEASE = "lease: {duration: 10s, renewEvery: 2s, margin: 2s}";

    String manifests(Optional<String> witness, InitProfile profile, InitPoolers poolers, List<String> notes) {
        String namespace = found.values().iterator().next().namespace();
        if (found.values().stream().anyMatch(one -> one.state().name().equals(estate))) {
            throw new Problem(
                    "a Cluster is named %1$s too, and both would make a Service %1$s-rw: give the estate another name"
                            .formatted(estate));
        }
        return """
                # Written by kubectl siaga init. Before you apply it alike in every city (docs/cloudnativepg.md):
                #   1. Install Siaga's component cloudnativepg.
                #   2. Patch each city's Cluster with what this command prints if you add --cluster-patch=CITY.
                #      The patch restarts the instances, so take one city at a time, and the primary city last.
                %s%s%s%s%s---
                # Lets the operator change the Cluster.
                apiVersion: rbac.authorization.k8s.io/v1
                kind: RoleBinding
                metadata: {name: siaga-cloudnativepg, namespace: %s}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: siaga-cloudnativepg}
                subjects:
                  - {kind: ServiceAccount, name: siaga, namespace: %s}
                """.formatted(
                        Stream.of(GitOpsAdvice.forCloudNativePg(), List.of(profile.choice()), notes)
                                .flatMap(List::stream)
                                .map(note -> "# " + Words.printable(note) + "\n")
                                .collect(Collectors.joining()),
                        InitManifests.policy(
                                estate,
                                namespace,
                                cities,
                                InitManifests.primary(
                                        cities,
                                        found.keySet(),
                                        city -> !found.get(city).state().replica()),
                                profile.isFast() ? FAST_LEASE : STANDARD_LEASE,
                                "cloudNativePG: {retryTimeout: %ds} # the same as the agents' --retry-timeout"
                                        .formatted(CloudNativePgTraits.DEFAULT_RETRY_TIMEOUT.toSeconds())),
                        witness.map(InitManifests::witness).orElse(""),
                        cities.stream()
                                .map(city -> cityCluster(city, namespace) + poolers.section(city))
                                .collect(Collectors.joining()),
                        InitManifests.rights(namespace, operators) + poolers.grant(namespace, operators),
                        namespace,
                        operators);
    }

    private String cityCluster(String city, String namespace) {
        return """
                ---
                apiVersion: siaga.dev/v1alpha1
                kind: CityCluster
                metadata: {name: %s, namespace: %s}
                spec:
                  cloudNativePG:
                    cluster: %s
                  streaming:
                    host: %s
                  nearest: [%s] # in the order in which users are sent there
                """.formatted(
                city,
                namespace,
                found.containsKey(city) ? found.get(city).state().name() : "change-me # CHANGE-ME: not seen in " + city,
                address(city)
                        .map(at ->
                                "%s\n    port: %d".formatted(JsonNodeFactory.instance.textNode(at.host()), at.port()))
                        .orElse(
                                "change-me.%s.example.org # CHANGE-ME: where the other cities reach this city's primary; add port if it isn't 5432"
                                        .formatted(city)),
                cities.stream().filter(other -> !other.equals(city)).collect(Collectors.joining(", ")));
    }

    /** The address that other Clusters already use comes first: Siaga finds an external cluster by its host and port. */
    Optional<Estate.Upstream> address(String city) {
        return Optional.ofNullable(found.get(city))
                .flatMap(own -> found.values().stream()
                        .filter(other ->
                                !other.state().self().equals(own.state().self()))
                        .flatMap(other ->
                                other
                                        .state()
                                        .named(own.state().self())
                                        .flatMap(ClusterState.External::address)
                                        .stream())
                        .findFirst()
                        .or(own::balancer));
    }

    String patch(String city) {
        return mergePatch(city).toPrettyString() + "\n";
    }

    /** A JSON merge patch. It keeps the Cluster's own Pod patch and external clusters. */
    ObjectNode mergePatch(String city) {
        if (!found.containsKey(city)) {
            throw new Problem(
                    "--cluster-patch must name a city whose Cluster was found: " + String.join(", ", found.keySet()));
        }
        FoundCluster own = found.get(city);
        if (own.unsupported().isPresent()) {
            throw new Problem(own.unsupported().get());
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations").put(AgentSidecar.ANNOTATION, podPatch(own));
        ObjectNode spec = patch.putObject("spec");
        if (own.state().slowRestart()) {
            spec.put("smartShutdownTimeout", 0);
        }
        spec.set("externalClusters", externalClusters(city, own));
        return patch;
    }

    private String podPatch(FoundCluster own) {
        String image = FoundCluster.agentImage(own.image(), operators);
        JsonNode agent = json(AgentSidecar.patch(image, operators, CloudNativePgTraits.DEFAULT_RETRY_TIMEOUT));
        ArrayNode steps = JsonNodeFactory.instance.arrayNode();
        JsonNode earlier = json(own.document()
                .at("/metadata/annotations")
                .path(AgentSidecar.ANNOTATION)
                .asText("[]"));
        // A --retry-timeout that was raised must stay what the policy says.
        agentContainer(earlier)
                .filter(container -> container.has("args"))
                .ifPresent(container -> agentContainer(agent).orElseThrow().set("args", container.get("args")));
        // The steps of an earlier run go, so that this also upgrades the agent.
        earlier.valueStream()
                .filter(step -> !step.at("/value/name").asText().equals(AgentStatus.CONTAINER)
                        && agent.valueStream().noneMatch(step::equals))
                .forEach(steps::add);
        agent.forEach(steps::add);
        return steps.toString();
    }

    private static Optional<ObjectNode> agentContainer(JsonNode steps) {
        return steps.valueStream()
                .map(step -> step.path("value"))
                .filter(value -> value.path("name").asText().equals(AgentStatus.CONTAINER) && value.has("image"))
                .map(ObjectNode.class::cast)
                .findFirst();
    }

    private static JsonNode json(String text) {
        try {
            return Fields.tree(text.getBytes(StandardCharsets.UTF_8));
        } catch (MalformedAnswer e) {
            throw new Problem(
                    "the Cluster's annotation %s is %s: correct it".formatted(AgentSidecar.ANNOTATION, e.getMessage()));
        }
    }

    private ArrayNode externalClusters(String city, FoundCluster own) {
        ClusterState cluster = own.state();
        ArrayNode entries = JsonNodeFactory.instance.arrayNode();
        own.document().at("/spec/externalClusters").forEach(entries::add);
        for (String other : cities) {
            Estate.Upstream address = address(other)
                    .orElseThrow(() -> new Problem(
                            "no load balancer in front of the primary of %s was found: name that city's context, and give its Cluster one by spec.managed.services"
                                    .formatted(other)));
            if (other.equals(city)
                    ? cluster.named(cluster.self()).isEmpty()
                    : cluster.at(address).isEmpty()) {
                entries.add(entry(own, other.equals(city) ? cluster.self() : "siaga-" + other, address));
            }
        }
        if (cluster.at(Estate.Upstream.NOWHERE).isEmpty()) {
            ObjectNode nowhere = entries.addObject().put("name", "siaga-nowhere");
            nowhere.putObject("connectionParameters")
                    .put("host", Estate.Upstream.NOWHERE.host())
                    .put("port", Integer.toString(Estate.Upstream.NOWHERE.port()));
        }
        return entries;
    }

    /** With the Cluster's own replication certificate, which the other cities trust if all have one certificate authority. */
    private static ObjectNode entry(FoundCluster own, String name, Estate.Upstream address) {
        String certificate = ClusterSecrets.Role.REPLICATION.secret(own.document());
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("name", name);
        entry.putObject("connectionParameters")
                .put("host", address.host())
                .put("port", Integer.toString(address.port()))
                .put("user", "streaming_replica")
                .put("dbname", "postgres")
                .put("sslmode", "verify-ca");
        entry.putObject("sslCert").put("name", certificate).put("key", ClusterSecrets.CERTIFICATE);
        entry.putObject("sslKey").put("name", certificate).put("key", "tls.key");
        entry.putObject("sslRootCert")
                .put("name", ClusterSecrets.Role.SERVER_AUTHORITY.secret(own.document()))
                .put("key", ClusterSecrets.AUTHORITY);
        return entry;
    }
}
