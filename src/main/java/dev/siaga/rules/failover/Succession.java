package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.AwaitFence;
import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.Quorum.Reachable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Who is primary next, while no city is: nobody before the last one has certainly stopped, and then the best candidate. */
final class Succession {
    private Succession() {}

    static FailoverDecision decide(Snapshot s, Reachable q) {
        if (q.setBack()) {
            return Adoption.afterSetBack();
        }
        return q.epoch()
                .filter(last -> !Unguarded.since(last, s, q) && last.epoch() >= Adoption.knownEpoch(s, q))
                .map(last -> next(s, q, last))
                .orElseGet(() -> Adoption.decide(s, q));
    }

    private static FailoverDecision next(Snapshot s, Reachable q, EpochRecord last) {
        Optional<FailoverDecision> sealing =
                PlannedMove.vacancy(s, q, last).isPresent() ? Optional.empty() : Sealing.decide(s, q, last);
        return sealing.orElseGet(() -> fenced(s, q, last));
    }

    private static FailoverDecision fenced(Snapshot s, Reachable q, EpochRecord last) {
        List<Beacon> candidates =
                CandidateRanking.rank(s.estate(), last, q.beacons().values());
        Duration remaining = last.city().equals(s.self()) ? Duration.ZERO : Fence.remaining(last, q);
        if (remaining.isPositive()) {
            return new AwaitFence(
                    remaining,
                    Reason.AWAITING_FENCE,
                    "%s lost epoch %d: it has certainly stopped accepting writes in %.1f s"
                            .formatted(last.city(), last.epoch(), remaining.toMillis() / 1000.0));
        }
        if (q.view() == Quorum.View.CATCHING_UP) {
            return new Hold(
                    Reason.STALE_VIEW,
                    "this city has just come in touch with the quorum: waiting until the others have spoken since");
        }
        Optional<FailoverDecision> planned = PlannedMove.vacancy(s, q, last);
        if (planned.isPresent()) {
            return planned.get();
        }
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
