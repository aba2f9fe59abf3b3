package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.StartHistory;
import java.time.Instant;
import java.util.Optional;

/**
 * A standby city none of whose members starts after a failover. A member that was being rewound to a primary which is
 * gone since, or cloned from it, needs WAL that nobody may have, and starts for ever.
 */
public final class StalledStart {
    private StalledStart() {}

    /**
     * From outside, that looks like a long crash recovery. So the cause counts as known only if the city follows a lost
     * primary of a later epoch than its permit's. Otherwise the reason has the {@link DiscardGate} ask a human.
     */
    public static Optional<FailoverDecision> toClone(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        boolean stalled = s.observation().standsBy()
                && !(s.permit() instanceof Permit.Recloning)
                && StartHistory.noneStarts(s.observation())
                && s.starts().startingFor().compareTo(s.estate().timing().recoveryTime()) >= 0
                && !Rejoin.membersMayReturn(s, q)
                && Fence.closed(s.permit(), s.observation(), s.now(), s.estate().timing());
        if (!stalled) {
            return Optional.empty();
        }
        String what = "no member of this city has started since %s won".formatted(h.city());
        return Optional.of(
                followsLostPrimary(s, q, h)
                        ? new FailoverDecision.Reclone(
                                h.epoch(),
                                Rejoin.fromNowOn(s),
                                Optional.empty(),
                                Reason.FORKED,
                                what + ": their data comes from a primary that is gone, so they are cloned again")
                        : new FailoverDecision.Reclone(
                                h.epoch(), Rejoin.fromNowOn(s), Optional.empty(), Reason.START_FAILED, what));
    }

    /**
     * A city that follows already may only be in a long rewind. But if its leader can't start, its replicas have nobody
     * to rewind from, and {@link BrokenMember} has nobody to clone from.
     */
    public static Optional<FailoverDecision> afterFollowing(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        Instant stopped = s.now().minus(s.starts().startingFor());
        boolean sinceFailover = BrokenMember.moved(s, q)
                .filter(moved -> stopped.isBefore(moved.plus(s.estate().timing().recoveryTime())))
                .isPresent();
        boolean leaderBroken = s.observation().members().stream()
                .anyMatch(member -> member instanceof Member.Stopped down
                        && down.role().equals(Optional.of(Member.Role.STANDBY_LEADER))
                        && s.starts().broken().contains(down.name()));
        return sinceFailover && leaderBroken ? toClone(s, q, h) : Optional.empty();
    }

    private static boolean followsLostPrimary(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        return q.epoch().stream()
                .flatMap(last -> last.timelines().wins().stream())
                .filter(win -> win.epoch() > s.permit().lastKnown().epoch() && win.epoch() < h.epoch())
                .flatMap(win -> win.by().stream())
                .anyMatch(city -> s.observation().follows(s.estate().upstreams().get(city)));
    }
}
