package dev.siaga.rules.failover;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.Release;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Quorum.Holder;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;

/** What a city does while it can't rely on the quorum. */
final class QuorumLoss {
    private QuorumLoss() {}

    static FailoverDecision unreachable(Quorum.Unreachable quorum) {
        return new Hold(
                quorum.reason(),
                "%s (%s): no city is promoted, and the permit of a primary expires"
                        .formatted(quorum.fault(), quorum.why()));
    }

    static FailoverDecision outdated(Snapshot s, Reachable q) {
        Optional<Holder> holder = q.holder();
        if (holder.isEmpty()) {
            return afterRestore();
        }
        return q.holds(s.self())
                ? new Release(
                        holder.get().epoch(),
                        Reason.QUORUM_WIPED,
                        "the quorum was set back: it says that this city holds epoch %d, but epoch %d has been"
                                .formatted(holder.get().epoch(), s.highestEpochReported(q)))
                : new Hold(
                        Reason.STALE_VIEW, "the permit is of a later epoch than the quorum's answer: reading it again");
    }

    static Optional<FailoverDecision> awaitAllCities(Reachable q) {
        return q.setBack() ? Optional.of(afterRestore()) : Optional.empty();
    }

    /** A city may have won a later epoch than the restored one, and its permit may still be valid. */
    private static FailoverDecision afterRestore() {
        return new Hold(
                Reason.QUORUM_WIPED,
                "the quorum was restored to an earlier state: waiting for a new heartbeat from every city, because one may have a later epoch");
    }
}
