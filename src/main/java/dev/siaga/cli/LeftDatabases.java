package dev.siaga.cli;

import dev.siaga.adapter.agent.AgentClient;
import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.estate.Entrances;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingAdmissionPolicyBinding;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A city's databases after their policies were deleted. Their CityClusters still say in which namespaces they are. */
record LeftDatabases(Site site) {
    /** An agent asks the API server at least every 4 s. */
    private static final Duration NEXT_QUESTION = Duration.ofSeconds(5);

    private static final int LOG_LINES = 200;

    /** An agent that still had a deadline would stop its primary, and no operator would be left to find out why. */
    void awaitDisarmed(Waiting waiting) {
        waiting.until("the fence in %s to be removed".formatted(site.city()), this::binding);
        List<Pod> pods = inEachNamespace(cluster -> cluster.all(Pod.class).stream()
                        .filter(AgentClient::hasAgent)
                        .toList())
                .toList();
        if (Concurrently.map(pods, pod -> log(pod).isEmpty()).contains(true)) {
            Waiting.pause(NEXT_QUESTION);
        }
        waiting.until(
                "the fencing agents in %s to disarm".formatted(site.city()),
                () -> new MemberPods(withDeadline(pods))
                        .first(
                                _ -> true,
                                "still has a deadline: see the log of its container " + AgentStatus.CONTAINER));
    }

    /** The Services for writers that still lead to a Pod's address, each with its remedy. */
    List<String> pinnedWriters() {
        return inEachNamespace(cluster ->
                        cluster.all(EndpointSlice.class, false, "endpointslice.kubernetes.io/managed-by=siaga.dev"))
                .filter(slice -> slice.getMetadata().getName().endsWith("-" + Entrances.WRITERS))
                .filter(slice -> Stream.ofNullable(slice.getEndpoints())
                        .flatMap(List::stream)
                        .anyMatch(endpoint -> endpoint.getTargetRef() != null))
                .map(slice ->
                        "in %s, the Service %s/%s keeps the address of one Pod: give it a selector for the primary, and delete the EndpointSlice of that name"
                                .formatted(
                                        site.city(),
                                        slice.getMetadata().getNamespace(),
                                        slice.getMetadata().getName()))
                .toList();
    }

    /** An agent logs each change of its verdict. */
    static boolean armed(String log) {
        return log.lastIndexOf(AgentStatus.MANAGED) > log.lastIndexOf(AgentStatus.UNMANAGED);
    }

    private List<Pod> withDeadline(List<Pod> pods) {
        return Concurrently.filter(
                pods, pod -> log(pod).filter(LeftDatabases::armed).isPresent());
    }

    private Optional<String> binding() {
        return ObjectKind.of(ValidatingAdmissionPolicyBinding.class).all(site.cluster()).stream()
                .map(ObjectKind::nameOf)
                .filter(name -> name.startsWith("siaga-primacy."))
                .findFirst()
                .map(name -> "the binding %s is still there: if its policy is gone, see docs/operations.md#break-glass"
                        .formatted(name));
    }

    /** An agent answers only the operator, so its log is the only evidence. Empty if that can't be read. */
    private Optional<String> log(Pod pod) {
        try {
            return Optional.ofNullable(site.cluster()
                            .client()
                            .raw("/api/v1/namespaces/%s/pods/%s/log?container=%s&tailLines=%d"
                                    .formatted(
                                            pod.getMetadata().getNamespace(),
                                            pod.getMetadata().getName(),
                                            AgentStatus.CONTAINER,
                                            LOG_LINES)))
                    .filter(text -> text.contains(AgentStatus.MANAGED) || text.contains(AgentStatus.UNMANAGED));
        } catch (KubernetesClientException _) {
            return Optional.empty();
        }
    }

    private <T> Stream<T> inEachNamespace(Function<Cluster, List<T>> list) {
        List<Cluster> namespaces = ObjectKind.CITY.everywhere(site.cluster()).stream()
                .map(city -> city.at("/metadata/namespace").asText())
                .distinct()
                .map(site.cluster()::in)
                .toList();
        return Concurrently.map(namespaces, list).stream().flatMap(List::stream);
    }
}
