package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Quorum.Holder;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.words.City;
import java.util.Optional;

/**
 * A standby with diverged WAL reports the end of that WAL as flushed, and the new primary takes this for a confirmation of
 * its own commits up to there. So its city says in its heartbeat that it has diverged, and follows only when the
 * epoch's record shows that commits don't wait for it.
 */
public final class DivergedStandby {
    private DivergedStandby() {}

    /** Whether this city asks the primary city to leave it out of {@code synchronous_standby_names}. */
    public static boolean asksToBeLeftOut(Snapshot s) {
        return s.quorum() instanceof Reachable q
                && q.holdersRecord()
                        .filter(record -> s.permit().lastKnown().epoch() < record.epoch()
                                && !record.city().equals(s.self())
                                && !s.observation()
                                        .follows(s.estate().upstreams().get(record.city()))
                                && mayCountThisCity(s, record)
                                && hasDiverged(s, record))
                        .isPresent();
    }

    public static Optional<FailoverDecision> awaitLeftOut(Snapshot s, Holder h) {
        return asksToBeLeftOut(s)
                ? Optional.of(new FailoverDecision.Hold(
                        Reason.AWAITING_NEW_PRIMARY,
                        "this city has WAL that %s lacks, and could confirm commits that it doesn't have: waiting until commits don't wait for it"
                                .formatted(h.city())))
                : Optional.empty();
    }

    /**
     * After a failed switchover the old primary is already configured to follow, so its city can't wait. The new primary
     * city leaves it out unasked, until it is seen on the new timeline.
     */
    static boolean mayFollowUnchecked(Reachable q, City city) {
        return q.holdersRecord()
                .filter(record -> record.timelines()
                        .failedSwitchoverBefore(record.epoch())
                        .equals(Optional.of(city)))
                .filter(record -> !record.syncStandbys().proved(city))
                .filter(record -> Optional.ofNullable(q.heartbeats().get(city))
                        .filter(told -> told.permitEpoch() == record.epoch() && told.timeline() == record.timeline())
                        .isEmpty())
                .isPresent();
    }

    /** Whether this city's commits can't go on before a city that was left out, and follows now, is rewound. */
    public static boolean commitsAwaitRewind(Snapshot s) {
        return !s.estate().paused()
                && !s.estate().dryRun()
                && s.streams().fewerThanNeeded().isPositive()
                && s.quorum() instanceof Reachable q
                && q.holdersRecord().stream()
                        .anyMatch(record -> q.heartbeats().values().stream()
                                .anyMatch(city -> record.syncStandbys().out(city.city())
                                        && city.permitEpoch() == record.epoch()
                                        && city.timeline() != record.timeline()));
    }

    /** A primary city without synchronous standbys would never answer. A removed city may be counted for a while. */
    private static boolean mayCountThisCity(Snapshot s, EpochRecord record) {
        SyncStandbySet set = record.syncStandbys();
        return s.estate().commits().synchronous()
                && (s.estate().cities().contains(s.self()) || set.citiesChanged())
                && set.leader(record.city()).isPresent()
                && set.notWaiting().isEmpty()
                && !set.members().containsKey(s.self());
    }

    private static boolean hasDiverged(Snapshot s, EpochRecord record) {
        long epoch = s.permit().lastKnown().epoch();
        // The heartbeat can show the new primary before the record has its timeline.
        long current = record.timelines().toldAfter(record.epoch() - 1) ? record.timeline() : Long.MAX_VALUE;
        return s.observation()
                .runningMembers()
                .anyMatch(member -> !record.timelines().holds(epoch, member.timeline(), member.position(), current));
    }
}
