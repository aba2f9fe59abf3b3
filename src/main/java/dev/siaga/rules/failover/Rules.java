package dev.siaga.rules.failover;

import dev.siaga.rules.failover.model.FailoverDecision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The rules of one state, in their order. The first rule that gives a decision wins, and the last one always does. */
public record Rules(List<Rule> ordered) {
    public record Rule(String name, Supplier<Optional<FailoverDecision>> decision) {}

    /** A list that still lacks its last rule. */
    record Builder(List<Rule> ordered) {
        Builder then(String name, Supplier<Optional<FailoverDecision>> decision) {
            List<Rule> longer = new ArrayList<>(ordered);
            longer.add(new Rule(name, decision));
            return new Builder(longer);
        }

        Rules otherwise(String name, Supplier<FailoverDecision> decision) {
            return new Rules(then(name, () -> Optional.of(decision.get())).ordered());
        }
    }

    static Builder first(String name, Supplier<Optional<FailoverDecision>> decision) {
        return new Builder(List.of(new Rule(name, decision)));
    }

    static Rules only(String name, Supplier<FailoverDecision> decision) {
        return new Builder(List.of()).otherwise(name, decision);
    }

    RuleResult apply(CityState state) {
        return ordered.stream()
                .flatMap(rule -> rule.decision().get().map(found -> new RuleResult(state, rule.name(), found)).stream())
                .findFirst()
                .orElseThrow();
    }
}
