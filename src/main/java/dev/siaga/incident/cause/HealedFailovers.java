package dev.siaga.incident.cause;

import dev.siaga.estate.EstateView;
import dev.siaga.incident.desk.EstateReporter;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.words.SiagaLevel;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Ends the cause of each failover's incident when the estate is ready for the next failover again. What goes wrong later has its own incident. */
@Singleton
class HealedFailovers {
    private final LastingCauses causes;
    private final EstateReporter reporter;
    private final FailoverIncidents failovers;
    private final Duration healedAfter;

    HealedFailovers(
            LastingCauses causes,
            EstateReporter reporter,
            FailoverIncidents failovers,
            @ConfigProperty(name = "siaga.incident.failover-healed-after", defaultValue = "1M") Duration healedAfter) {
        this.causes = causes;
        this.reporter = reporter;
        this.failovers = failovers;
        this.healedAfter = healedAfter;
    }

    void judge(EstateView estate, Snapshot seen) {
        Instant now = seen.now();
        // At Siaga 3 all cities are back, and one of them could take over.
        boolean atRisk = AlertLevel.of(seen).level().compareTo(SiagaLevel.SIAGA_3) > 0;
        if (causes.judge(estate, "failovers", atRisk, healedAfter, Instant.MIN, now) != LastingCauses.Say.CALM) {
            return;
        }
        estate.reading().history(Integer.MAX_VALUE).stream()
                .filter(PrimaryChange::failover)
                .filter(move -> !move.local() || move.lostSomething())
                // The end of a cause would replace a declaration that the API server hasn't taken yet.
                .filter(move -> !FailoverIncidents.failover(estate.self(), move)
                        || failovers.nameOf(estate.key(), move).isPresent())
                .forEach(move -> reporter.calm(estate, FailoverIncidents.causeKey(estate.key(), move), now));
    }
}
