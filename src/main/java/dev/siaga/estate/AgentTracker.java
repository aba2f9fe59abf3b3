package dev.siaga.estate;

import dev.siaga.adapter.agent.AgentStatus;
import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.rules.failover.fencing.AgentFence;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which of the city's members were shown to be guarded. That takes two facts: its agent has a deadline, and its images
 * run PostgreSQL under the launcher. A Pod stays guarded while its agent is silent, because the launcher stops the
 * primary without the agent.
 */
public final class AgentTracker {
    /** A member's Pod. Its successor has the same name and another uid. */
    public record MemberPod(String name, String uid, boolean hasAgent, List<String> images) {}

    private Map<String, MemberPod> pods = Map.of();
    private List<Member> members = List.of();

    /**
     * By the Pod's uid: the permit's length when its agent showed a deadline, or nothing before the adoption. An agent may
     * hold a deadline of an earlier, longer permit, so each must be asked again when this changes.
     */
    private final Map<String, Optional<Duration>> deadlines = new HashMap<>();

    /** Any Pod with these images counts, so that the restart of one doesn't break the fence. */
    private final Set<List<String>> launching = new HashSet<>();

    /** The uids of the Pods whose agent has last shown a deadline that had passed. */
    private final Set<String> expired = new HashSet<>();

    private final Map<String, AgentFence> faults = new HashMap<>();
    private final Map<String, String> silences = new HashMap<>();

    /** @param seen what the same poll has shown, also of Pods that have vanished */
    public synchronized void polled(List<MemberPod> listed, List<Member> seen) {
        pods = listed.stream().collect(Collectors.toMap(MemberPod::name, pod -> pod));
        members = seen;
        List<String> uids = listed.stream().map(MemberPod::uid).toList();
        deadlines.keySet().retainAll(uids);
        expired.retainAll(uids);
        faults.keySet().retainAll(uids);
        silences.keySet().retainAll(uids);
    }

    /** @param runs whether a PostgreSQL that must have a watcher is known to run */
    public synchronized void answered(MemberPod pod, FenceStatus status, boolean runs, Permit permit, Timing timing) {
        silences.remove(pod.uid());
        deadlines.put(pod.uid(), length(permit, timing));
        if (status.watched()) {
            launching.add(pod.images());
        }
        if (status.remaining().filter(Duration::isZero).isPresent()) {
            expired.add(pod.uid());
        } else {
            expired.remove(pod.uid());
        }
        boolean limited = status.remaining()
                .filter(left -> left.compareTo(timing.lease()) <= 0)
                .isPresent();
        // A PostgreSQL that ran without the launcher would start without it again.
        if (!status.watched() && (runs || faults.get(pod.uid()) instanceof AgentFence.Unguarded)) {
            faults.put(
                    pod.uid(),
                    new AgentFence.Unguarded(
                            "PostgreSQL runs without Siaga's launcher in %s: use an image that has /usr/local/sbin first on its PATH, and restart that Pod"
                                    .formatted(pod.name())));
        } else if (!limited && !(permit instanceof Permit.Absent)) {
            faults.put(
                    pod.uid(),
                    new AgentFence.Unverified(
                            "the fencing agent of %s has no deadline that ends with the permit: if this lasts, read its log, and upgrade it"
                                    .formatted(pod.name())));
        } else {
            faults.remove(pod.uid());
        }
    }

    public synchronized void silent(MemberPod pod, String why) {
        silences.put(pod.uid(), why);
    }

    private static Optional<Duration> length(Permit permit, Timing timing) {
        return Optional.of(timing.permit()).filter(_ -> !(permit instanceof Permit.Absent));
    }

    /** Whether the last poll found a Pod with an agent. */
    public synchronized boolean any() {
        return pods.values().stream().anyMatch(MemberPod::hasAgent);
    }

    /** Whether every agent has answered its last request. */
    public synchronized boolean allAnswer() {
        return silences.isEmpty() && deadlines.size() == pods.size();
    }

    /** Whether every agent has answered its last request with a deadline that had passed. */
    public synchronized boolean allExpired() {
        return allAnswer() && expired.size() == pods.size();
    }

    synchronized AgentFence fence(Permit permit, Timing timing) {
        if (pods.isEmpty()) {
            return new AgentFence.Unchecked("no member of this city is known");
        }
        Optional<Duration> length = length(permit, timing);
        AgentFence worst = new AgentFence.Guarded();
        for (Member member : members) {
            AgentFence one = of(member, length);
            worst = gravity(one) > gravity(worst) ? one : worst;
        }
        return worst;
    }

    private static int gravity(AgentFence fence) {
        return switch (fence) {
            case AgentFence.Guarded _ -> 0;
            case AgentFence.Unchecked _ -> 1;
            case AgentFence.Unverified _ -> 2;
            case AgentFence.Unguarded _ -> 3;
        };
    }

    private AgentFence of(Member member, Optional<Duration> length) {
        MemberPod pod = pods.get(member.name());
        if (pod == null) {
            return deleted(member);
        }
        if (!pod.hasAgent()) {
            return new AgentFence.Unguarded(
                    member.name() + " has no fencing agent: add it with kubectl siaga init --cluster-patch");
        }
        if (cannotLeadSoon(member)) {
            return new AgentFence.Guarded();
        }
        return Optional.ofNullable(faults.get(pod.uid())).orElseGet(() -> withoutKnownFault(member, pod, length));
    }

    /** What may still run of a deleted Pod is as it was, so the city's last record stands. */
    private static AgentFence deleted(Member member) {
        return cannotLeadSoon(member)
                ? new AgentFence.Guarded()
                : new AgentFence.Unchecked(member.name() + " can't be asked any more");
    }

    private AgentFence withoutKnownFault(Member member, MemberPod pod, Optional<Duration> length) {
        boolean answered = deadlines.containsKey(pod.uid());
        // A member on a dead Node can't be asked. When it is back, its agent reaches the API server as soon as it does.
        boolean limited = answered ? deadlines.get(pod.uid()).equals(length) : member instanceof Member.Silent;
        if (limited && launching.contains(pod.images())) {
            return new AgentFence.Guarded();
        }
        if (silences.containsKey(pod.uid())) {
            return new AgentFence.Unverified("the fencing agent of %s doesn't answer on port %d (%s)"
                    .formatted(pod.name(), AgentStatus.PORT, silences.get(pod.uid())));
        }
        if (!answered) {
            return new AgentFence.Unchecked("the fencing agent of %s hasn't been asked yet".formatted(pod.name()));
        }
        return new AgentFence.Unverified(
                limited
                        ? pod.name() + " hasn't been seen to run under the launcher"
                        : "the fencing agent of %s hasn't shown a deadline for this permit yet".formatted(pod.name()));
    }

    /** It must first get its data, or start its container, and a poll sees it running as a standby before it can lead. */
    private static boolean cannotLeadSoon(Member member) {
        return member instanceof Member.Gone
                || member instanceof Member.Empty
                || member instanceof Member.Stopped stopped && stopped.cloning();
    }
}
