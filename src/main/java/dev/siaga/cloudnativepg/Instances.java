package dev.siaga.cloudnativepg;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.city.EstatePods;
import dev.siaga.city.PodSelection;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.SameObject;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The Pods of a Cluster's instances, and their fencing agents. */
@Singleton
public class Instances {
    private final KubernetesClient client;
    private final EstatePods pods;
    private final AgentClient agents;

    public Instances(KubernetesClient client, EstatePods pods, AgentClient agents) {
        this.client = client;
        this.pods = pods;
        this.agents = agents;
    }

    /** Poolers carry the Cluster's label too. */
    public static Map<String, String> selector(LocalCity city) {
        return Map.of(ClusterState.LABEL, city.scope(), "cnpg.io/podRole", "instance");
    }

    /** In the order of their names; empty until they were listed once. */
    public Optional<List<Pod>> pods(LocalCity city) {
        return pods.of(new PodSelection(city.namespace(), selector(city)));
    }

    Optional<Pod> pod(LocalCity city, String name) {
        return pods(city).orElse(List.of()).stream()
                .filter(pod -> pod.getMetadata().getName().equals(name))
                .findFirst();
    }

    public List<Member> vanished(LocalCity city) {
        return pods.vanished(new PodSelection(city.namespace(), selector(city)));
    }

    /** @throws IOException with the reason why this Pod's own agent hasn't answered */
    public AgentStatus status(Pod pod, boolean recheck) throws IOException {
        return agents.status(pod, recheck);
    }

    /** The object goes only when the kubelet has ended the processes, so a Pod that is gone proves something. */
    public void delete(Pod pod, Duration grace) {
        new SameObject<>(client, pod).deleteWithin(grace);
    }
}
