package dev.siaga.estate;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.words.ReportedLoss;
import dev.siaga.rules.words.ReportedLoss.Kind;
import java.util.Objects;

/** Reads the loss of a row of the history, for the status page and the command line alike. */
public final class ReportedLosses {
    private ReportedLosses() {}

    /** What isn't known says so, with what bounds it. */
    public static ReportedLoss of(FailoverPolicyStatus.Move move) {
        if (move.lostBytes() != null) {
            return new ReportedLoss(Kind.EXACT, move.lostBytes(), move.lostBytes(), 0);
        }
        if (move.lostSecondsAtMost() != null) {
            return new ReportedLoss(Kind.RECENT, 0, 0, move.lostSecondsAtMost());
        }
        if (move.lostBytesAtMost() != null) {
            return new ReportedLoss(
                    Kind.RANGE, Objects.requireNonNullElse(move.lostBytesAtLeast(), 0L), move.lostBytesAtMost(), 0);
        }
        long atLeast = Objects.requireNonNullElse(move.lostBytesAtLeast(), 0L);
        return new ReportedLoss(
                Reason.synchronousFailover(move.reason()) ? Kind.NONE_EXPECTED : Kind.UNKNOWN, atLeast, 0, 0);
    }
}
