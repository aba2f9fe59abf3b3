package dev.siaga.city;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What the kubelet reports of a Pod's containers. */
public final class Containers {
    private Containers() {}

    /** True when none of the Pod's containers runs: the kubelet says so, or no kubelet has it yet. */
    public static boolean stopped(Pod pod) {
        List<ContainerStatus> statuses = pod.getStatus().getContainerStatuses();
        if (statuses == null || statuses.isEmpty()) {
            return "Pending".equals(pod.getStatus().getPhase()) && pod.getSpec().getNodeName() == null;
        }
        for (ContainerStatus status : statuses) {
            if (status.getState() == null || status.getState().getRunning() != null) {
                return false;
            }
        }
        return true;
    }

    /** No process of the Pod is older: the API server made it then, and the kubelet says when it last started what runs in it. */
    public static Instant notBefore(Pod pod) {
        Instant created = Instant.parse(pod.getMetadata().getCreationTimestamp());
        return Optional.ofNullable(pod.getStatus().getContainerStatuses()).stream()
                .flatMap(List::stream)
                .flatMap(status -> Optional.ofNullable(status.getState())
                        .map(ContainerState::getRunning)
                        .map(ContainerStateRunning::getStartedAt)
                        .stream())
                .map(Instant::parse)
                .min(Comparator.naturalOrder())
                .filter(created::isBefore)
                .orElse(created);
    }
}
