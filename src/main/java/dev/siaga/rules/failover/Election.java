package dev.siaga.rules.failover;

import dev.siaga.rules.failover.eligibility.CandidateRanking;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.List;
import java.util.Optional;

/** Chooses the next primary city, after the last one is fenced. */
final class Election {
    private Election() {}

    static Optional<FailoverDecision> awaitHeartbeats(Reachable q) {
        return q.view() == Quorum.View.CATCHING_UP
                ? Optional.of(new Hold(
                        Reason.STALE_VIEW,
                        "this city has just reconnected to the quorum: waiting for new heartbeats from the others"))
                : Optional.empty();
    }

    static FailoverDecision decide(Snapshot s, Reachable q, EpochRecord record) {
        EpochRecord last = record.forFailover();
        List<Heartbeat> candidates =
                CandidateRanking.rank(s.estate(), last, q.heartbeats().values());
        Optional<Heartbeat> first = CandidateRanking.best(s.estate(), last, candidates);
        if (first.isEmpty()) {
            return new Hold(
                    Reason.NO_CANDIDATE,
                    "no reachable city has a healthy database of system %s on timeline %d and working fencing"
                            .formatted(last.systemIdentifier(), last.timeline()));
        }
        Heartbeat best = first.get();
        Optional<String> behind = CandidateRanking.beyondRecoveryPoint(s.estate(), last, best);
        if (behind.isPresent() && s.estate().onRpoBreach() == Estate.OnRpoBreach.HOLD) {
            return new Hold(
                    Reason.RECOVERY_POINT_EXCEEDED,
                    "the best candidate, %s, %s: set onRpoBreach to Promote, or bring %s back"
                            .formatted(best.city(), behind.get(), last.city()));
        }
        if (!best.city().equals(s.self())) {
            return new Hold(Reason.YIELDING, best.city() + " is the best candidate for epoch " + (last.epoch() + 1));
        }
        return new AcquireEpoch(
                last.epoch() + 1,
                Reason.HOLDER_LOST,
                "%s lost epoch %d and is fenced; this city is the best candidate at %s"
                        .formatted(last.city(), last.epoch(), best.position()));
    }

    /** Whether another city could take over from the one that holds primacy. */
    static boolean possible(Snapshot s, Reachable q) {
        return q.epoch().stream()
                .flatMap(last ->
                        CandidateRanking.rank(s.estate(), last, q.heartbeats().values()).stream())
                .anyMatch(b -> !b.city().equals(s.self()));
    }
}
