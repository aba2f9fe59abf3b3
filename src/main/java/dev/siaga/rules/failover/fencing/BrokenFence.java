package dev.siaga.rules.failover.fencing;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The primary city has recorded that its fence doesn't work. Its primary may then write for ever, so no timeout counts.
 * Another city is promoted only when that primary was seen to have stopped, or when a human confirms it.
 */
public final class BrokenFence {
    private BrokenFence() {}

    /** Whether the last primary may still write, however long ago its permit has expired. */
    public static boolean blocks(EpochRecord last, Quorum.Reachable q) {
        return !last.fenceWorks() && !Fence.told(last, q);
    }

    /** Whether a city may report that it is fenced, once {@link Fence#closed} says so. */
    public static boolean allowsReport(Snapshot s, EpochRecord last) {
        if (last.fenceWorks() || !last.city().equals(s.self()) || !(s.permit() instanceof Permit.Primary ended)) {
            return true;
        }
        // An unknown former primary is no Pod that could ever answer.
        return s.observation() instanceof Observation.Observed seen
                && Fence.seenClosed(
                        ended,
                        new Observation.Observed(
                                seen.at(),
                                seen.members().stream()
                                        .filter(member -> !(member instanceof Member.Unseen))
                                        .toList(),
                                seen.settings(),
                                seen.primaryMissingFor()),
                        s.estate().timing());
    }

    /** A city that can't see its members gives the epoch back without a report, so that a human can confirm the stop. */
    public static Optional<FailoverDecision> releaseUnconfirmed(Snapshot s, Quorum.Reachable q) {
        return q.holdersRecord()
                .filter(last -> !allowsReport(s, last))
                .map(
                        last -> new FailoverDecision.Release(
                                last.epoch(),
                                Reason.FENCE_UNCONFIRMED,
                                "the permit has expired, and not every member is seen to have stopped: releasing the primary role"));
    }

    public static Optional<FailoverDecision> awaitConfirmation(Snapshot s, Quorum.Reachable q, EpochRecord last) {
        if (!blocks(last, q)) {
            return Optional.empty();
        }
        if (s.estate().confirmedStopped().equals(OptionalLong.of(last.epoch()))) {
            return Optional.of(new FailoverDecision.RecordStopped(
                    last.epoch(),
                    Reason.FENCE_CONFIRMED,
                    "a human has confirmed that the primary in %s has stopped".formatted(last.city())));
        }
        return Optional.of(new FailoverDecision.Hold(
                Reason.FENCE_UNCONFIRMED,
                "fencing doesn't work in %s (%s), so its primary may go on writing. Make sure that it has stopped, and then run kubectl siaga confirm-stopped %1$s"
                        .formatted(last.city(), last.conditions().fenceFault().orElseThrow())));
    }
}
