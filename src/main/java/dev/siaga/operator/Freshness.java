package dev.siaga.operator;

import dev.siaga.api.v1alpha1.ServiceSLO;
import java.time.Duration;
import java.util.Optional;

/** How old the status of a ServiceSLO gets while an operator looks after it. An older one says nothing of now. */
public final class Freshness {
    /** The status is written as often as this while nothing but figures changes. */
    public static final Duration WRITTEN_EVERY = Duration.ofMinutes(2);

    private Freshness() {}

    public static Duration of(ServiceSLO slo) {
        Duration every = Optional.ofNullable(slo.getSpec().evaluateEvery())
                .map(text -> DurationText.parse("evaluateEvery", text))
                .orElse(WRITTEN_EVERY);
        return WRITTEN_EVERY.plus(every.multipliedBy(2));
    }
}
