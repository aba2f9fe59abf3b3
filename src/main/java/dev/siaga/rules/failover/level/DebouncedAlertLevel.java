package dev.siaga.rules.failover.level;

import dev.siaga.rules.failover.fencing.FenceCheck;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The readiness that is told. That it got worse is told at once, that it got better when it has stayed so: while a city returns it comes and goes, and
 * must fill neither a chat nor a timeline.
 *
 * @param told with the reasons for which it was last seen at that level; those that have ended say so
 * @param leftNormal when the estate was last seen to be Normal no longer
 * @param betterSince since when a better level than the told one is seen without a break
 */
public record DebouncedAlertLevel(AlertLevel told, Instant leftNormal, Optional<Instant> betterSince) {
    private static final String ENDED = "a moment ago: ";

    /** A switchover that stops writes for longer is in trouble. */
    private static final Duration SWITCHOVER_OUTAGE = Duration.ofSeconds(10);

    public static DebouncedAlertLevel at(AlertLevel readiness, Instant now) {
        return new DebouncedAlertLevel(readiness, now, Optional.empty());
    }

    /**
     * It is told when the level of what comes out is another one. A planned move changes nothing while its usual pause
     * lasts: each drain would be an alarm, and writing that into every open incident would make the pause longer. Nor does
     * the start of an operator.
     */
    public DebouncedAlertLevel seen(Snapshot s, Duration calmAfter) {
        if (s.quorum().untried() || inSwitchover(s)) {
            return this;
        }
        AlertLevel readiness = AlertLevel.of(s);
        return readiness.level() == SiagaLevel.SIAGA_2 && awaitsCheck(s) ? this : seen(readiness, s.now(), calmAfter);
    }

    /** A new replica, in any city, speaks before it has checked its fence. */
    private static boolean awaitsCheck(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                && q.heartbeats().keySet().containsAll(s.estate().cities())
                && q.heartbeats().values().stream()
                        .map(Heartbeat::ineligibleReason)
                        .anyMatch(FenceCheck::unchecked);
    }

    DebouncedAlertLevel seen(AlertLevel readiness, Instant now, Duration calmAfter) {
        int worse = readiness.level().compareTo(told.level());
        if (worse >= 0) {
            boolean leaves = worse > 0 && told.level() == SiagaLevel.NORMAL;
            return new DebouncedAlertLevel(readiness, leaves ? now : leftNormal, Optional.empty());
        }
        Instant since = betterSince.orElse(now);
        return since.plus(calmAfter).isAfter(now)
                ? new DebouncedAlertLevel(outlasting(readiness), leftNormal, Optional.of(since))
                : new DebouncedAlertLevel(readiness, leftNormal, Optional.empty());
    }

    /** People look right after a failover, and must not search for a fault that is over. */
    private AlertLevel outlasting(AlertLevel better) {
        List<String> reasons = told.reasons().stream()
                .map(reason -> reason.startsWith(ENDED) ? reason.substring(ENDED.length()) : reason)
                .map(reason -> better.reasons().contains(reason) ? reason : ENDED + reason)
                .toList();
        return new AlertLevel(told.level(), reasons);
    }

    /** Whether a move has just begun, and its successor doesn't write yet. */
    static boolean inSwitchover(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                && q.epoch()
                        .flatMap(EpochRecord::handover)
                        // The clock of the city that began it may be ahead of this one.
                        .filter(move ->
                                Duration.between(move.at(), s.now()).abs().compareTo(SWITCHOVER_OUTAGE) < 0)
                        .filter(move -> move.open() || move.stopped() && q.holds(move.to()) && q.holderLacksPrimary())
                        .isPresent();
    }
}
