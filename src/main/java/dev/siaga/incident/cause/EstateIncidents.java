package dev.siaga.incident.cause;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.BlockedOnHuman;
import dev.siaga.rules.incident.Cause;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Declares incidents of what keeps an estate from deciding: a quorum that doesn't answer this city, a fence here that can't be relied on, and
 * whatever waits for a human. Only what lasts is told, and so is its end. Works without a quorum.
 */
@Singleton
public class EstateIncidents {
    private final LastingCauses causes;
    private final HealedFailovers failovers;
    private final Duration silentAfter;
    private final Duration unsoundAfter;
    private final Duration unguardedAfter;

    EstateIncidents(
            LastingCauses causes,
            HealedFailovers failovers,
            @ConfigProperty(name = "siaga.incident.quorum-lost-after", defaultValue = "1M") Duration silentAfter,
            @ConfigProperty(name = "siaga.incident.fence-unsound-after", defaultValue = "1M") Duration unsoundAfter,
            @ConfigProperty(name = "siaga.incident.unguarded-after", defaultValue = "15M") Duration unguardedAfter) {
        this.causes = causes;
        this.failovers = failovers;
        this.silentAfter = silentAfter;
        this.unsoundAfter = unsoundAfter;
        this.unguardedAfter = unguardedAfter;
    }

    /** What the policy wants a human to decide is told at once; what may pass by itself, when it hasn't. */
    public void judge(EstateView estate, Snapshot seen, FailoverDecision decision) {
        EstateKey name = estate.key();
        Instant now = seen.now();
        causes.follow(estate, EstateCauses.quorumKey(name, seen), EstateCauses.quorum(name, seen), silentAfter, now);
        causes.follow(estate, EstateCauses.fenceKey(name, seen), EstateCauses.fence(name, seen), unsoundAfter, now);
        causes.follow(estate, EstateCauses.commitsKey(name, seen), EstateCauses.commits(name, seen), silentAfter, now);
        causes.follow(
                estate,
                EstateCauses.discardKey(name, seen),
                EstateCauses.discard(name, seen, decision),
                silentAfter,
                now);
        failovers.judge(estate, seen);
        Optional<Cause> held = EstateCauses.held(name, seen, decision);
        Duration patience = patience(BlockedOnHuman.of(seen, decision));
        EstateCauses.heldKeys(name, seen)
                .forEach(key -> causes.follow(
                        estate, key, held.filter(cause -> cause.key().equals(key)), patience, now));
    }

    private Duration patience(BlockedOnHuman standstill) {
        return switch (standstill) {
            case NOTHING, LOST_FENCE, WRITES -> silentAfter;
            case WRITES_BY_POLICY -> Duration.ZERO;
            case GUARD -> unguardedAfter;
        };
    }
}
