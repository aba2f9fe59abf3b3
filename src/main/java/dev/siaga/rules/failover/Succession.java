package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.Quorum.Reachable;
import java.util.List;
import java.util.Optional;

/** Chooses the next primary city, after the last one is fenced. */
final class Succession {
    private Succession() {}

    static Optional<FailoverDecision> awaitHeartbeats(Reachable q) {
        return q.view() == Quorum.View.CATCHING_UP
                ? Optional.of(new Hold(Reason.STALE_VIEW, "this city has just come in touch with the quorum: waiting until the others have spoken since"))
                : Optional.empty();
    }

    static FailoverDecision decide(Snapshot s, Reachable q, EpochRecord last) {
        List<Beacon> candidates = CandidateRanking.rank(s.estate(), last, q.beacons().values());
        Optional<Beacon> first = CandidateRanking.best(s.estate(), last, candidates);
        if (first.isEmpty()) {
            return new Hold(
                    Reason.NO_CANDIDATE,
                    "no reachable city has a healthy database of system %s on timeline %d and a sound fence"
                            .formatted(last.systemIdentifier(), last.timeline()));
        }
        Beacon best = first.get();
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
        return new Contend(
                last.epoch() + 1,
                Reason.HOLDER_LOST,
                "%s lost epoch %d and is fenced; this city is the best candidate at %s"
                        .formatted(last.city(), last.epoch(), best.position()));
    }

    /** Whether another city could take over from the one that holds primacy. */
    static boolean possible(Snapshot s, Reachable q) {
        return q.epoch().stream()
                .flatMap(last ->
                        CandidateRanking.rank(s.estate(), last, q.beacons().values()).stream())
                .anyMatch(b -> !b.city().equals(s.self()));
    }
}
