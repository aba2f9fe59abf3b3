package dev.siaga.rules.failover;

import dev.siaga.rules.failover.model.FailoverDecision;
import java.util.function.UnaryOperator;

/** A decision, with the state and the name of the rule that it comes from. */
public record RuleResult(CityState state, String rule, FailoverDecision decision) {
    RuleResult filtered(UnaryOperator<FailoverDecision> filter) {
        return new RuleResult(state, rule, filter.apply(decision));
    }
}
