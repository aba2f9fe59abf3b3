package dev.siaga.cli;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import java.util.Optional;

/** Whether a failover counts just the cities of {@code spec.cities}, as the condition CitiesAgreed says. */
public final class CitiesInForce {
    private CitiesInForce() {}

    /** Empty if it does. What the operator hasn't said counts as no. */
    public static Optional<String> awaited(FailoverPolicy policy) {
        if (!Activation.seen(policy)) {
            return Optional.of("its operator hasn't read its last change");
        }
        return policy.getStatus()
                .condition("CitiesAgreed")
                .map(agreed -> Optional.of(Words.or(agreed.getMessage()))
                        .filter(_ -> !agreed.getStatus().equals("True")))
                .orElse(Optional.of("its status lacks the condition CitiesAgreed"));
    }
}
