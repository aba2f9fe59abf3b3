package dev.siaga.rules.failover;

import java.time.Duration;

/** The seconds of a planned move in which no city writes. Somebody has asked for them, so they are no news. */
final class PlannedPause {
    /** From the beginning of the move. One that takes longer is in trouble. */
    private static final Duration USUAL = Duration.ofSeconds(10);

    private PlannedPause() {}

    /** Whether a move has just begun, and its successor doesn't write yet. */
    static boolean lasts(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                && q.epoch()
                        .flatMap(EpochRecord::handover)
                        // The clock of the city that began it may be ahead of this one.
                        .filter(move ->
                                Duration.between(move.at(), s.now()).abs().compareTo(USUAL) < 0)
                        .filter(move -> move.open() || move.stopped() && q.holds(move.to()) && q.holderLacksPrimary())
                        .isPresent();
    }
}
