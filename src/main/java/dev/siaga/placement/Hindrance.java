package dev.siaga.placement;

import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Why nobody may be evicted now: a move of the primary, a lost quorum or an unfenced city comes first, and a pause is a pause for evictions too. */
final class Hindrance {
    private static final Duration FRESH = Duration.ofSeconds(10);

    private Hindrance() {}

    static Optional<String> of(EstateView estate, Instant now) {
        Snapshot seen = estate.snapshot(now);
        if (seen.estate().paused()) {
            return Optional.of("the policy is paused");
        }
        if (seen.estate().dryRun()) {
            return Optional.of("this is a dry run");
        }
        if (seen.handedOver()) {
            return Optional.of("a failover or switchover is in progress");
        }
        if (!(seen.observation() instanceof Observation.Observed looked)
                || looked.at().isBefore(now.minus(FRESH))) {
            return Optional.of("nobody knows how the members are now");
        }
        AlertLevel readiness = AlertLevel.of(seen);
        return readiness.level().compareTo(SiagaLevel.SIAGA_3) > 0
                ? Optional.of("the estate is at %s: %s"
                        .formatted(readiness.level().word(), readiness.reasons().getFirst()))
                : Optional.empty();
    }
}
