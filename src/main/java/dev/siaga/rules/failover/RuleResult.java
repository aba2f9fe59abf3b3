package dev.siaga.rules.failover;

import dev.siaga.rules.failover.model.FailoverDecision;
import java.util.function.UnaryOperator;

/** A decision, with the state and the name of the rule that it comes from. */
public record RuleResult(CityState state, String rule, FailoverDecision decision) {
    /** A filter that changes the decision gives its own name. */
    RuleResult filtered(String name, UnaryOperator<FailoverDecision> filter) {
        FailoverDecision next = filter.apply(decision);
        return next.equals(decision) ? this : new RuleResult(state, name, next);
    }
}
