package dev.siaga.cli.doctor;

import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.failover.report.Forecast;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** How long writes stop if this city is primary and loses power, and the one change that shortens that most. */
final class OutageCheck {
    private static final String CHECK = "expected outage";
    private static final Duration PROMOTION = Duration.ofSeconds(1);

    private record Setup(Timing policy, Duration fenceGrace, boolean synchronous, boolean alwaysWait) {
        Duration outage() {
            return synchronous && !alwaysWait
                    ? Forecast.withoutFence(policy)
                    : policy.lease().plus(fenceGrace).plus(PROMOTION);
        }
    }

    private record Change(String what, Setup after) {}

    private OutageCheck() {}

    static Finding of(Facts facts) {
        boolean agents = facts.failover().agents();
        if (!agents && !facts.owner().fencedByPatroni()) {
            return Finding.unknown(
                    CHECK,
                    "without the fencing agent, writes stop until a human has confirmed that the old primary has stopped");
        }
        Timing.LockTiming lock = facts.cloudNativePg().isEmpty()
                        && facts.settings() instanceof Known.Seen<Facts.Settings>(Facts.Settings seen)
                ? seen.timing()
                : facts.timing().lock();
        var now = new Setup(
                facts.timing(),
                agents ? facts.timing().guardedGrace(lock) : facts.timing().demotionGrace(lock),
                facts.commitsWait(),
                facts.failover().alwaysWaitsForFence());
        String message =
                "if this city is primary and loses power, writes stop for about %d s, calculated from the timeouts"
                        .formatted(now.outage().toSeconds());
        String remedy = changes(facts, now)
                .filter(change -> change.after().outage().compareTo(now.outage()) < 0)
                .min(Comparator.comparing(change -> change.after().outage()))
                .map(change ->
                        "for about %d s, %s".formatted(change.after().outage().toSeconds(), change.what()))
                .orElse("");
        return new Finding(Finding.Verdict.GOOD, CHECK, message, remedy);
    }

    /** Each is valid without another change, so none is refused by the API server. */
    private static Stream<Change> changes(Facts facts, Setup now) {
        Timing policy = now.policy();
        Duration lease = Longer.of(
                FastProfile.LEASE,
                FastProfile.RENEW_EVERY
                        .plus(FastProfile.MARGIN)
                        .plus(policy.lock().retryTimeout()));
        var shorter = new Timing(
                lease,
                FastProfile.RENEW_EVERY,
                FastProfile.MARGIN,
                policy.lock(),
                policy.watchdogRequired(),
                policy.stopMargin(),
                policy.databaseDownAfter(),
                policy.recoveryTime(),
                policy.recoveryPoint(),
                policy.coolDown());
        List<Change> changes = new ArrayList<>();
        changes.add(new Change(
                "set lease: {duration: %ds, renewEvery: 1s, margin: 1s} in the policy of every city"
                        .formatted(lease.toSeconds()),
                new Setup(shorter, now.fenceGrace(), now.synchronous(), now.alwaysWait())));
        changes.add(new Change(
                "remove fence.alwaysWait: the old primary may then accept writes for a while, but acknowledges none",
                new Setup(policy, now.fenceGrace(), now.synchronous(), false)));
        if (facts.failover().canBeSynchronous()) {
            changes.add(new Change(
                    "set replication: Synchronous in the policy of every city: each commit then waits for another city",
                    new Setup(policy, now.fenceGrace(), true, now.alwaysWait())));
        }
        return changes.stream();
    }
}
