package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.cli.doctor.ClusterTls;
import dev.siaga.rules.failover.model.Estate;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A Cluster of CloudNativePG as it was found in a city.
 *
 * @param balancer the load balancer in front of its primary
 * @param image that of the city's operator of Siaga, which is also the agent's
 * @param unsupported why the agent doesn't work with its CloudNativePG, with the remedy
 */
record FoundCluster(
        String namespace,
        JsonNode document,
        Optional<Estate.Upstream> balancer,
        Optional<String> image,
        Optional<String> unsupported,
        ClusterTls tls) {
    private static final int POSTGRESQL = 5432;

    /** @param names those that the user has chosen; any if there is none */
    static FoundCluster in(Cluster cluster, List<String> names, String operators) {
        List<JsonNode> all = ClusterObjects.all(cluster).stream()
                .filter(one -> names.isEmpty() || names.contains(name(one)))
                .toList();
        if (all.size() != 1) {
            throw new Problem(
                    all.isEmpty()
                            ? "no such Cluster of CloudNativePG is in the namespace %s (context %s)"
                                    .formatted(cluster.namespace(), cluster.context())
                            : "several Clusters of CloudNativePG are in the namespace %s: choose by --cluster one of %s"
                                    .formatted(
                                            cluster.namespace(),
                                            all.stream().map(FoundCluster::name).collect(Collectors.joining(", "))));
        }
        Optional<Estate.Upstream> balancer = cluster.all(Service.class).stream()
                .filter(service -> ClusterObjects.leadsToThePrimary(service, name(all.getFirst())))
                .flatMap(service -> PrimaryService.hosts(service)
                        .map(host -> new Estate.Upstream(
                                host, PrimaryService.port(service).orElse(POSTGRESQL))))
                .findFirst();
        return new FoundCluster(
                cluster.namespace(),
                all.getFirst(),
                balancer,
                image(cluster, operators),
                CloudNativePgVersion.unsupported(cluster, name(all.getFirst())),
                ClusterSecrets.read(cluster, all.getFirst()));
    }

    static Optional<String> image(Cluster cluster, String operators) {
        try {
            return cluster.find(Deployment.class, operators, "siaga")
                    .map(found -> found.getSpec()
                            .getTemplate()
                            .getSpec()
                            .getContainers()
                            .getFirst()
                            .getImage());
        } catch (Problem.Forbidden _) {
            return Optional.empty();
        }
    }

    static String agentImage(Optional<String> ofOperator, String operators) {
        return ofOperator.orElseThrow(() -> new Problem(
                "the Deployment siaga in the namespace %s can't be read, and the agent needs its image: install Siaga first, or name --operator-namespace"
                        .formatted(operators)));
    }

    private static String name(JsonNode cluster) {
        return cluster.at("/metadata/name").asText();
    }

    ClusterState state() {
        return ClusterState.parse(document);
    }
}
