package dev.siaga.engine;

import dev.siaga.rules.failover.fencing.LivenessProbe;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Lifecycle;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads from a member's Pod how its kubelet finds out that the program which stops the primary is frozen: only a request to its own port can tell. */
public final class MemberProbes {
    private MemberProbes() {}

    public static Optional<LivenessProbe> of(Pod pod, int asked) {
        long podGrace = Optional.ofNullable(pod.getSpec().getTerminationGracePeriodSeconds())
                .orElse(30L);
        return Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .filter(container -> asks(container, asked))
                .map(container -> probe(container, podGrace))
                .findFirst();
    }

    private static boolean asks(Container container, int asked) {
        return Optional.ofNullable(container.getLivenessProbe())
                .map(Probe::getHttpGet)
                .map(HTTPGetAction::getPort)
                .filter(port -> leadsTo(port, container, asked))
                .isPresent();
    }

    private static boolean leadsTo(IntOrString port, Container container, int asked) {
        return port.getIntVal() != null
                ? port.getIntVal() == asked
                : container.getPorts().stream()
                        .filter(named -> port.getStrVal().equals(named.getName()))
                        .anyMatch(named -> named.getContainerPort() == asked);
    }

    private static LivenessProbe probe(Container container, long podGrace) {
        Probe probe = container.getLivenessProbe();
        return new LivenessProbe(
                seconds(probe.getPeriodSeconds(), 10),
                seconds(probe.getTimeoutSeconds(), 1),
                Optional.ofNullable(probe.getFailureThreshold()).orElse(3),
                Duration.ofSeconds(Optional.ofNullable(probe.getTerminationGracePeriodSeconds())
                        .orElse(podGrace)),
                Optional.ofNullable(container.getLifecycle())
                        .map(Lifecycle::getPreStop)
                        .isPresent());
    }

    private static Duration seconds(Integer declared, int otherwise) {
        return Duration.ofSeconds(Optional.ofNullable(declared).orElse(otherwise));
    }
}
