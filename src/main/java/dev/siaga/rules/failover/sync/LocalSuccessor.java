package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * The member that would take over from the only one that may lead, after a drain or a switchover inside the city.
 * Waiting can't help, because the permit refuses it. An election then proves that it has every acknowledged write.
 */
public final class LocalSuccessor {
    private LocalSuccessor() {}

    /** Empty if it is known to be behind: the old primary may return, and keep the role in this city. */
    public static Optional<Member.Running> of(Snapshot s, Reachable q) {
        return s.wonLast()
                .flatMap(record -> only(s).flatMap(only -> candidate(s, record, only))
                        .filter(member -> member.canLead() && member.position().compareTo(record.position()) >= 0)
                        .filter(member -> q.heartbeats().values().stream()
                                .allMatch(city -> city.position().compareTo(member.position()) <= 0)));
    }

    /**
     * Whether the engine may still be handing over to a successor. If it were sent back to the old primary now, it would
     * begin again as soon as that one runs.
     */
    public static boolean isToCome(Snapshot s) {
        Observation seen = s.observation();
        boolean choosing = chosen(seen).isEmpty()
                && seen instanceof Observation.Observed polled
                && polled.primaryMissingFor()
                                .compareTo(s.estate().databaseDownAfter(0).dividedBy(2))
                        < 0;
        return !restartTimeout(s).isZero()
                && only(s).filter(only -> !seen.runs(only) && (choosing || stillSends(seen, only)))
                        .isPresent();
    }

    /** Whether the election that has just begun can confirm a successor without hearing from the old primary. */
    public static boolean awaitsElection(Snapshot s, Reachable q) {
        return q.holder().isEmpty()
                && q.holderGoneFor().compareTo(s.estate().engine().promotionTimeout()) < 0
                && !s.observation().standsBy()
                && of(s, q).isPresent()
                && SyncFailover.couldBeCertain(
                        s.estate(), s.wonLast().orElseThrow(), q.heartbeats().keySet());
    }

    /** If an engine restarts its primary on purpose, a stop alone shows nothing: it must have chosen another member. */
    private static Optional<Member.Running> candidate(Snapshot s, EpochRecord record, String only) {
        Observation seen = s.observation();
        if (!restartTimeout(s).isZero()) {
            return chosen(seen)
                    .filter(member -> record.syncStandbys().waits() && !seen.runs(only) && !member.streaming());
        }
        boolean left = s.lastPrimary().isPresent() && (seen.left(only) || seen.passesOver(only));
        return seen.furthest().filter(_ -> left && seen.leaderless());
    }

    /** Outside a standby cluster, this is the role of a member that the engine would promote if the permit let it. */
    private static Optional<Member.Running> chosen(Observation seen) {
        return seen.running(Member.Role.STANDBY_LEADER);
    }

    private static boolean stillSends(Observation seen, String primary) {
        return seen.runningMembers().anyMatch(Member.Running::streaming)
                || seen.members().stream()
                        .anyMatch(m -> m instanceof Member.Stopped down
                                && down.stopping()
                                && down.name().equals(primary));
    }

    private static Optional<String> only(Snapshot s) {
        return s.permit() instanceof Permit.Primary permit ? permit.member() : Optional.empty();
    }

    private static Duration restartTimeout(Snapshot s) {
        return s.estate().engine().restartTimeout();
    }
}
