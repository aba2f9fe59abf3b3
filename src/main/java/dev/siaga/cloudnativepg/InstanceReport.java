package dev.siaga.cloudnativepg;

import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.agent.RewindStatus;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.city.Containers;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One instance at one poll.
 *
 * @param status empty if its agent hasn't answered
 * @param skew how far its clock certainly differs from the operator's
 */
record InstanceReport(Member member, Optional<AgentStatus> status, Duration skew) {

    static InstanceReport silent(Pod pod, String why, boolean operatorStalled) {
        String name = pod.getMetadata().getName();
        Member member = Containers.stopped(pod)
                ? new Member.Gone(name)
                : new Member.Silent(
                        name,
                        operatorStalled ? "the operator itself stalled while it waited for the answer" : why,
                        Containers.notBefore(pod),
                        operatorStalled);
        return new InstanceReport(member, Optional.empty(), Duration.ZERO);
    }

    /** @param cluster as it was read before the instance was asked; empty if it couldn't be read */
    static Member member(EstateView estate, Optional<ClusterState> cluster, Pod pod, AgentStatus status) {
        String name = pod.getMetadata().getName();
        Member.Role role = role(estate, cluster, pod, status);
        Optional<String> failure = status.rewind().flatMap(RewindStatus::failure);
        boolean diverged = status.standby()
                && (failure.isPresent()
                        || status.database().filter(DatabaseStatus::diverged).isPresent()
                        || cluster.filter(known -> known.diverged().contains(name))
                                        .isPresent()
                                && status.state() == AgentStatus.State.STOPPED);
        if (diverged && role != Member.Role.PROMOTING) {
            return new Member.Stopped(
                    name, Member.State.DIVERGED, failure.orElse("diverged"), Optional.of(role), false);
        }
        return status.running()
                .<Member>map(database -> new Member.Running(
                        name,
                        pod.getStatus().getPodIP(),
                        role,
                        database.timeline(),
                        database.position(),
                        database.streaming(),
                        Optional.of(database.systemIdentifier()),
                        database.standby().flatMap(DatabaseStatus.Standby::lastCommit),
                        true,
                        database.followers(),
                        database.standby()
                                .map(standby -> database.position().unreplayedAfter(standby.replayed()))
                                .orElse(0L)))
                .orElseGet(() -> stopped(pod, status, role == Member.Role.PROMOTING ? Member.Role.PRIMARY : role));
    }

    private static Member.Role role(EstateView estate, Optional<ClusterState> cluster, Pod pod, AgentStatus status) {
        if (status.running().map(database -> database.standby().isEmpty()).orElse(!status.standby())) {
            return Member.Role.PRIMARY;
        }
        // A promotion removes standby.signal a moment before PostgreSQL leaves recovery.
        if (status.promoting() || !status.standby()) {
            return Member.Role.PROMOTING;
        }
        boolean target = cluster.filter(
                        known -> known.targetPrimary().equals(pod.getMetadata().getName()))
                .isPresent();
        if (!target) {
            return Member.Role.REPLICA;
        }
        return !cluster.get().replica() && mayHoldLease(estate, pod, status)
                ? Member.Role.PROMOTING
                : Member.Role.STANDBY_LEADER;
    }

    /**
     * An instance manager that ran while the permit was valid may have taken the Lease, and can promote without asking
     * again. If the permit names another instance, the launcher refuses that as soon as the agent knows.
     */
    private static boolean mayHoldLease(EstateView estate, Pod pod, AgentStatus status) {
        return estate.permit() instanceof Permit.Primary permit
                && permit.member()
                        .filter(only -> !only.equals(pod.getMetadata().getName()) && !status.permitted())
                        .isEmpty()
                && Containers.notBefore(pod)
                        .isBefore(Fence.harmlessFrom(permit, estate.estate().timing()));
    }

    private static Member stopped(Pod pod, AgentStatus status, Member.Role role) {
        Member.State state = switch (status.state()) {
            case NO_DATA -> Member.State.CLONING;
            case STARTING -> Member.State.STARTING;
            case STOPPING -> Member.State.STOPPING;
            case RUNNING, UNRESPONSIVE -> Member.State.UNRESPONSIVE;
            case STOPPED -> {
                if (crashLoops(pod)) {
                    yield Member.State.START_FAILED;
                }
                // While the agent permits it, the instance manager can start a primary again at any moment.
                yield role == Member.Role.PRIMARY && status.permitted() ? Member.State.STARTING : Member.State.STOPPED;
            }
        };
        return new Member.Stopped(
                pod.getMetadata().getName(),
                state,
                state.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                Optional.of(role),
                false);
    }

    private static boolean crashLoops(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream()
                .map(ContainerStatus::getState)
                .flatMap(Stream::ofNullable)
                .map(ContainerState::getWaiting)
                .anyMatch(waiting -> waiting != null && "CrashLoopBackOff".equals(waiting.getReason()));
    }

    Optional<DatabaseStatus> database() {
        return status.flatMap(AgentStatus::running);
    }
}
