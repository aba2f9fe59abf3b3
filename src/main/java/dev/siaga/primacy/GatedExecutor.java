package dev.siaga.primacy;

import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateTimer;
import dev.siaga.estate.QuorumReading;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.DiscardPolicy;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AwaitDiscard;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.standby.DiscardGate;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/** Gives the {@link DiscardGate} its facts, and has it judge again by fresh ones just before data is destroyed. */
@Singleton
class GatedExecutor {
    private static final Duration INSPECT_EVERY = Duration.ofSeconds(2);
    private static final Duration EXPIRE_EVERY = Duration.ofMinutes(5);

    private final DecisionExecutor acts;
    private final Engines engines;
    private final EstateTimer inspection = new EstateTimer();
    private final EstateTimer expiry = new EstateTimer();

    GatedExecutor(DecisionExecutor acts, Engines engines) {
        this.acts = acts;
        this.engines = engines;
    }

    Outcome execute(EstateState estate, QuorumReading basis, FailoverDecision decision) {
        Outcome outcome = Outcome.of(judgeAgain(estate, decision)).then(() -> acts.execute(estate, basis, decision));

        if (decision instanceof AwaitDiscard waiting && inspection.isDue(estate)) {
            inspect(estate, waiting.discard(), waiting.copies());
            inspection.dueIn(estate, INSPECT_EVERY);
        }
        if (decision.settled()
                || estate.estate().paused()
                || decision instanceof AwaitDiscard
                || decision instanceof FailoverDecision.AllowRewind
                // Otherwise the old instance's report would have its successor cloned too.
                || decision.reason() == Reason.DIVERGED) {
            engines.of(estate).readCopies(estate);
        }
        if (decision.settled()) {
            // Between two failed starts of a member nothing is to be cloned. The gate would never get past its
            // inspection.
            if (!estate.members().starts().hasFailingMember()) {
                estate.health().storage().forgetInspection();
            }
            if (!estate.estate().paused() && expiry.isDue(estate)) {
                expiry.dueIn(estate, EXPIRE_EVERY);
                engines.of(estate).expireCopies(estate);
            }
        }
        return outcome;
    }

    /** A claim or a Pod may have changed since the inspection, and this replica may have stalled since its decision. */
    private Optional<String> judgeAgain(EstateState estate, FailoverDecision decision) {
        if (!Discard.possibleBy(decision)) {
            return Optional.empty();
        }
        Optional<Discard> discard = Discard.of(estate.snapshot(estate.clock().now()), decision);
        discard.ifPresent(
                found -> inspect(estate, found, estate.estate().discard().mode() == DiscardPolicy.Mode.KEEP));
        Snapshot now = estate.snapshot(estate.clock().now());
        if (!(now.quorum() instanceof Quorum.Reachable q) || q.epoch().isEmpty()) {
            return Optional.of("the quorum doesn't answer any more");
        }
        return DiscardGate.apply(now, decision) instanceof AwaitDiscard waiting
                ? Optional.of(waiting.message())
                : Optional.empty();
    }

    private void inspect(EstateState estate, Discard discard, boolean copies) {
        estate.health().storage().inspected(discard.kind(), engines.of(estate).inspect(estate, discard, copies));
    }
}
