package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.cloudnativepg.ClusterRequirements;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.cli.doctor.Known;
import dev.siaga.cloudnativepg.Clusters;
import dev.siaga.cloudnativepg.Instances;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What CloudNativePG keeps in a city's Kubernetes API: its Clusters and their Pods. */
final class ClusterObjects {
    private ClusterObjects() {}

    /** Those of the namespace; none where CloudNativePG isn't installed. */
    static List<JsonNode> all(Cluster cluster) {
        try {
            return cluster
                    .client()
                    .genericKubernetesResources(Clusters.KIND)
                    .inNamespace(cluster.namespace())
                    .list()
                    .getItems()
                    .stream()
                    .map(found -> cluster.client().getKubernetesSerialization().convertValue(found, JsonNode.class))
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw cluster.problem("Cluster", e);
        }
    }

    static List<Pod> instances(Cluster cluster, LocalCity city) {
        return cluster.asked(
                Pod.class,
                () -> cluster.client()
                        .pods()
                        .inNamespace(city.namespace())
                        .withLabels(Instances.selector(city))
                        .list()
                        .getItems());
    }

    static boolean leadsToThePrimary(Service service, String name) {
        Map<String, String> selector =
                Objects.requireNonNullElse(service.getSpec().getSelector(), Map.of());
        return name.equals(selector.get(ClusterState.LABEL))
                && ("primary".equals(selector.get("cnpg.io/instanceRole")) || "primary".equals(selector.get("role")));
    }

    static Facts.Owner owner() {
        return new Facts.Owner(
                "CloudNativePG",
                Optional.empty(),
                "",
                UnaryOperator.identity(),
                Known.seen(Optional.empty()),
                "set spec.affinity.podAntiAffinityType of the Cluster to required",
                "in a standby city, make a Cluster of another name from the primary, and name that in the CityCluster before you apply the policy");
    }

    static Facts.CloudNativePg facts(Cluster cluster, LocalCity city, Estate estate, City self) {
        Optional<JsonNode> found = all(cluster).stream()
                .filter(one -> ObjectKind.nameOf(one).equals(city.scope()))
                .findFirst();
        SortedMap<String, Estate.Upstream> others = new TreeMap<>();
        estate.others(self)
                .forEach(other -> others.put(other.name(), estate.upstreams().get(other)));
        if (found.isEmpty()) {
            return new Facts.CloudNativePg(
                    city.scope(),
                    List.of("there is no Cluster %s in this namespace: create it, or correct spec.cloudNativePG.cluster"
                            .formatted(city.scope())),
                    List.of(),
                    Optional.empty(),
                    others);
        }
        return new Facts.CloudNativePg(
                city.scope(),
                Stream.concat(
                                CloudNativePgVersion.unsupported(cluster, city.scope()).stream(),
                                ClusterRequirements.unmet(ClusterState.parse(found.get()), estate, self).stream())
                        .toList(),
                instances(cluster, city).stream()
                        .filter(pod -> !AgentClient.hasAgent(pod))
                        .map(pod -> pod.getMetadata().getName())
                        .toList(),
                Optional.of(ClusterSecrets.read(cluster, found.get())),
                others);
    }

    /** Asks each agent through the API server's proxy. A label wouldn't do: CloudNativePG leaves it on a primary that was stopped. */
    static Writers writers(Cluster cluster, LocalCity city) {
        List<Pod> pods = instances(cluster, city);
        List<String> writing = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (Pod pod : pods) {
            String name = pod.getMetadata().getName();
            Optional<AgentStatus> status = status(cluster, pod);
            if (status.isEmpty()) {
                unknown.add(name);
            } else if (status.get().permitted()
                    || status.get().state() != AgentStatus.State.STOPPED
                            && status.get().state() != AgentStatus.State.NO_DATA
                            && (!status.get().standby() || status.get().promoting())) {
                writing.add(name);
            }
        }
        return new Writers(writing, unknown, pods.size());
    }

    private static Optional<AgentStatus> status(Cluster cluster, Pod pod) {
        try {
            return Optional.ofNullable(cluster.client()
                            .raw("/api/v1/namespaces/%s/pods/%s:%d/proxy/status"
                                    .formatted(
                                            pod.getMetadata().getNamespace(),
                                            pod.getMetadata().getName(),
                                            AgentStatus.PORT)))
                    .map(text -> AgentStatus.parse(Fields.parse(text.getBytes(StandardCharsets.UTF_8))));
        } catch (KubernetesClientException | MalformedAnswer _) {
            return Optional.empty();
        }
    }
}
