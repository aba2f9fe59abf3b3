package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.eligibility.OlderData;
import dev.siaga.rules.failover.eligibility.SystemIdMismatch;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;

/**
 * When a city doesn't say what it has, where commits waited for other cities. The last holder's city then doesn't take
 * its own primacy back.
 */
public final class Abstention {
    private Abstention() {}

    /**
     * Why it leaves the next epoch to the others; empty unless those have every acknowledged write. It does that by
     * not saying what it has, so they need no rule for it. A city with another database never speaks: it has lost the
     * writes that it had received.
     */
    public static Optional<String> why(Snapshot s) {
        if (SystemIdMismatch.runsHere(s)) {
            return Optional.of("this city runs another database than the estate's: another city takes over");
        }
        return s.quorum() instanceof Reachable q
                ? s.wonLast()
                        .flatMap(last -> trouble(s, q, last).filter(_ -> othersGoOn(s, q, last)))
                        .map(trouble -> trouble + ": another city takes over")
                : Optional.empty();
    }

    /**
     * What has broken the primary's database, such as a full disk, often ends the next member's promotion too. Nobody
     * would know then whether that one acknowledged a write, and a human would have to decide.
     */
    private static Optional<String> trouble(Snapshot s, Reachable q, EpochRecord last) {
        return last.syncStandbys()
                .leader(s.self())
                .filter(s.starts().broken()::contains)
                .map(primary ->
                        primary + " has a broken database, and the cause may stop this city's other members too")
                .or(() -> Optional.of("this city's database has less WAL than it had before")
                        .filter(_ -> OlderData.here(s, q, last)))
                .or(() -> Optional.of("the other cities can't connect to this city's streaming address")
                        .filter(_ -> last.conditions().unreachable()))
                .or(() -> Optional.of(
                                "this city's API server is too slow, its disk has stalled, or its %s promotes no member"
                                        .formatted(s.engineName()))
                        .filter(_ -> failedAsPrimary(s, q)));
    }

    /**
     * A city that could not be primary is ranked last, but it speaks first and would choose itself again and again.
     * So it waits for the others, though not for ever: one of them may be unable to speak.
     */
    static boolean letsOthersSpeak(Snapshot s, Reachable q, EpochRecord last) {
        return last.city().equals(s.self())
                && (failedAsPrimary(s, q) || last.conditions().unreachable())
                && q.holderGoneFor().compareTo(s.estate().timing().lease()) < 0;
    }

    private static boolean failedAsPrimary(Snapshot s, Reachable q) {
        Heartbeat own = q.heartbeats().get(s.self());
        return own != null && own.standing().failedAsPrimary();
    }

    /** In a pause no other city takes over, but this one may take its own primacy back. */
    private static boolean othersGoOn(Snapshot s, Reachable q, EpochRecord last) {
        return !s.estate().paused()
                && !s.estate().dryRun()
                && SyncQuorum.of(s, q, last).without(s.self()).successor().isPresent();
    }
}
