package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.Announcer;
import dev.siaga.rules.failover.model.FailoverDecision;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** One Event for each change of decision, and for an obstacle only if it lasts. */
final class DecisionEvents {
    private final Announcer announcer;
    private final PerEstate<AtomicReference<ToldDecision>> told = new PerEstate<>(_ -> new AtomicReference<>());
    private final PerEstate<Obstacles> obstacles = new PerEstate<>(_ -> new Obstacles());

    DecisionEvents(Announcer announcer) {
        this.announcer = announcer;
    }

    void tell(
            FailoverPolicy policy,
            EstateState estate,
            FailoverDecision decision,
            Optional<String> obstacle,
            Instant now) {
        Optional<String> lasting = obstacles
                .of(estate)
                .lasting(decision.action(), obstacle, StandingBy.plannedWait(estate, decision), now);
        ToldDecision event = ToldDecision.of(decision, lasting);
        if (event.equals(told.of(estate).getAndSet(event))) {
            return;
        }
        String reason = decision.reason().word();
        if (decision.reason().warning() || lasting.isPresent()) {
            announcer.warning(
                    policy,
                    reason,
                    decision.message() + lasting.map(o -> ": " + o).orElse(""));
        } else {
            announcer.normal(policy, reason, decision.message());
        }
    }
}
