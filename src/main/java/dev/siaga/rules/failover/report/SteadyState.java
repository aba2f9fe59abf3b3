package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.Timing;
import java.util.List;
import java.util.Optional;

/**
 * When nothing is under way in an estate, as one of its cities sees it. Then whoever leads there speaks for its other members, which stream from it, until
 * something changes.
 */
public final class SteadyState {
    private SteadyState() {}

    public static boolean holds(Snapshot s) {
        return s.quorum() instanceof Reachable q
                && q.view() == Quorum.View.CURRENT
                && q.epoch()
                        .filter(last -> settled(q, last) && inOrder(s, last))
                        .isPresent();
    }

    /** Its holder renews in time, hands nothing over, and nobody doubts that it lives. */
    private static boolean settled(Reachable q, EpochRecord last) {
        return q.holder()
                        .filter(new Quorum.Holder(last.city(), last.epoch())::equals)
                        .isPresent()
                && q.lastRenewalSeen().compareTo(last.lease().dividedBy(2)) < 0
                && last.handover().filter(EpochRecord.Handover::open).isEmpty()
                && !last.syncStandbys().suspected();
    }

    private static boolean inOrder(Snapshot s, EpochRecord last) {
        Optional<Observation.Settings> settings =
                s.observation().settings().filter(known -> !known.paused() && !known.marked());
        if (settings.isEmpty() || s.permit().epoch() != last.epoch()) {
            return false;
        }
        return last.city().equals(s.self())
                ? s.permit() instanceof Permit.Primary held
                        && renewed(s, held)
                        && !s.observation().standsBy()
                        && ledBy(s.observation().members(), Member.Role.PRIMARY)
                        && !commitsStall(s, last)
                : s.permit() instanceof Permit.Standby
                        && s.observation().follows(s.estate().upstreams().get(last.city()))
                        && s.observation().streaming().orElse(false)
                        && ledBy(s.observation().members(), Member.Role.STANDBY_LEADER);
    }

    /** The cities that they wait for may be at a replica, and only that one can tell of such a {@code UnintendedCascade}. Or commits have stopped waiting. */
    private static boolean commitsStall(Snapshot s, EpochRecord last) {
        int needed = SyncStandbySet.needed(s.estate().cities().size());
        return last.syncStandbys().waits() && s.streams().counted().size() < needed;
    }

    /** Long before its end. */
    private static boolean renewed(Snapshot s, Permit.Primary held) {
        Timing timing = s.estate().timing();
        return !held.closed()
                && held.renewedAt(timing).plus(timing.lease().dividedBy(2)).isAfter(s.now());
    }

    /** One leads, and all others run as its replicas. */
    private static boolean ledBy(List<Member> members, Member.Role leader) {
        int leaders = 0;
        for (Member member : members) {
            if (member.running(leader)) {
                leaders++;
            } else if (!member.running(Member.Role.REPLICA)) {
                return false;
            }
        }
        return leaders == 1;
    }
}
