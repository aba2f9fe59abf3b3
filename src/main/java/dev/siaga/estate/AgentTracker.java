package dev.siaga.estate;

import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.rules.failover.fencing.AgentFence;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Which of the city's members were shown to be guarded. A Pod stays guarded while its agent is silent, because the
 * launcher stops the primary without the agent.
 */
public final class AgentTracker {
    /** A member's Pod. Its successor has the same name and another uid. */
    public record MemberPod(String name, String uid, boolean hasAgent) {}

    private Map<String, MemberPod> pods = Map.of();
    private List<Member> members = List.of();

    /**
     * By the Pod's uid: the permit's length at that time, or nothing before the adoption. An agent may hold a deadline of
     * an earlier, longer permit, so each must be verified again when this changes.
     */
    private final Map<String, Optional<Duration>> verified = new HashMap<>();

    private final Map<String, AgentFence> doubts = new HashMap<>();

    /** @param seen what the same poll has shown, also of Pods that have vanished */
    public synchronized void polled(List<MemberPod> listed, List<Member> seen) {
        pods = listed.stream().collect(Collectors.toMap(MemberPod::name, pod -> pod));
        members = seen;
        List<String> uids = listed.stream().map(MemberPod::uid).toList();
        verified.keySet().retainAll(uids);
        doubts.keySet().retainAll(uids);
    }

    /** @param runs whether its PostgreSQL is known to run */
    public synchronized void answered(MemberPod pod, FenceStatus status, boolean runs, Permit permit, Timing timing) {
        Optional<AgentFence> doubt = doubt(pod, status, runs, permit, timing);
        doubts.compute(pod.uid(), (_, _) -> doubt.orElse(null));
        if (doubt.isPresent()) {
            verified.remove(pod.uid());
        } else if (status.watched() || verified.containsKey(pod.uid())) {
            verified.put(pod.uid(), length(permit, timing));
        }
    }

    public synchronized void silent(MemberPod pod, String why, Permit permit, Timing timing) {
        verified.computeIfPresent(pod.uid(), (_, then) -> then.equals(length(permit, timing)) ? then : null);
        doubts.putIfAbsent(
                pod.uid(),
                new AgentFence.Unverified("the fencing agent of %s doesn't answer on port %d (%s)"
                        .formatted(pod.name(), AgentStatus.PORT, why)));
    }

    private static Optional<AgentFence> doubt(
            MemberPod pod, FenceStatus status, boolean runs, Permit permit, Timing timing) {
        if (permit instanceof Permit.Absent
                || status.remaining()
                        .filter(left -> left.compareTo(timing.lease()) <= 0)
                        .isPresent()) {
            return runs && !status.watched()
                    ? Optional.of(new AgentFence.Unguarded(
                            "PostgreSQL runs without Siaga's launcher in %s: use an image that has /usr/local/sbin first on its PATH, and restart that Pod"
                                    .formatted(pod.name())))
                    : Optional.empty();
        }
        return Optional.of(new AgentFence.Unverified(
                "the fencing agent of %s has no deadline that ends with the permit: if this lasts, read its log, and upgrade it"
                        .formatted(pod.name())));
    }

    private static Optional<Duration> length(Permit permit, Timing timing) {
        return Optional.of(timing.permit()).filter(_ -> !(permit instanceof Permit.Absent));
    }

    /** Whether the last poll found a Pod with an agent. */
    public synchronized boolean any() {
        return pods.values().stream().anyMatch(MemberPod::hasAgent);
    }

    synchronized AgentFence fence(Permit permit, Timing timing) {
        if (pods.isEmpty()) {
            return new AgentFence.Unguarded("no member of this city is known");
        }
        AgentFence worst = new AgentFence.Guarded();
        for (Member member : members) {
            Optional<AgentFence> fault = fault(member, length(permit, timing));
            if (fault.filter(AgentFence.Unguarded.class::isInstance).isPresent()) {
                return fault.get();
            }
            worst = fault.orElse(worst);
        }
        return worst;
    }

    private Optional<AgentFence> fault(Member member, Optional<Duration> length) {
        Optional<MemberPod> pod = Optional.ofNullable(pods.get(member.name()));
        if (pod.filter(known -> !known.hasAgent()).isPresent()) {
            return Optional.of(new AgentFence.Unguarded(
                    member.name() + " has no fencing agent: add it with kubectl siaga init --cluster-patch"));
        }
        if (cannotLeadSoon(member)
                || pod.filter(known -> length.equals(verified.get(known.uid()))).isPresent()) {
            return Optional.empty();
        }
        return pod.map(known -> doubts.get(known.uid()))
                .or(() -> Optional.of(
                        new AgentFence.Unverified(member.name() + " hasn't been seen to run under the launcher")));
    }

    /** It must first get its data, or start its container, and a poll sees it running as a standby before it can lead. */
    private static boolean cannotLeadSoon(Member member) {
        return member instanceof Member.Gone
                || member instanceof Member.Empty
                || member instanceof Member.Stopped stopped && stopped.cloning();
    }
}
