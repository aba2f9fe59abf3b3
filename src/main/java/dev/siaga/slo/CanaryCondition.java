package dev.siaga.slo;

import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.operator.Conditions;
import dev.siaga.rules.slo.CanaryTrial;
import dev.siaga.rules.slo.CanaryTrial.Verdict;
import dev.siaga.rules.slo.Counts;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The condition CanaryHealthy: there only while the manifest tells a canary's requests from the others'. */
final class CanaryCondition {
    static final String TYPE = "CanaryHealthy";
    /** Also why no release is allowed then. */
    static final String WORSE = "CanaryWorse";

    private CanaryCondition() {}

    /** As a figure: what isn't known is no number. */
    static double healthy(CanarySight sight) {
        boolean well = sight instanceof CanarySight.Seen seen && seen.verdict() == Verdict.NOT_WORSE;
        return sight.worse() ? 0 : well ? 1 : Double.NaN;
    }

    static Condition of(Conditions conditions, CanarySight sight) {
        return switch (sight) {
            case CanarySight.None _ -> conditions.unknown(TYPE, "NoCanary", "no request went to a canary");
            case CanarySight.Frozen _ ->
                conditions.unknown(TYPE, "Maintenance", "nothing is evaluated during a maintenance");
            case CanarySight.Blind(Optional<CanarySight.Seen> before, String why) ->
                before.filter(CanarySight::worse)
                        .map(seen -> judged(conditions, seen))
                        .orElseGet(() -> conditions.unknown(
                                TYPE,
                                "NotMeasured",
                                SloStatusFactory.bounded("the canary's requests can't be counted: " + why)));
            case CanarySight.Seen seen -> judged(conditions, seen);
        };
    }

    private static Condition judged(Conditions conditions, CanarySight.Seen seen) {
        CanaryTrial trial = seen.known();
        String figures = "the canary failed %s, all others %s".formatted(told(trial.canary()), told(trial.others()));
        return switch (seen.verdict()) {
            case WORSE ->
                conditions.of(TYPE, false, WORSE, figures + ": that is more than the objective allows, and no chance");
            case NOT_WORSE -> conditions.of(TYPE, true, "CanaryNotWorse", figures);
            case NOT_PROVEN ->
                conditions.unknown(
                        TYPE,
                        "NotProven",
                        "%s: too few requests so far; %d requests of each are needed at least"
                                .formatted(figures, seen.fewest()));
        };
    }

    private static String told(Counts counts) {
        return String.format(
                Locale.ROOT,
                "%.0f of %.0f requests (%.2f %%)",
                counts.bad(),
                counts.total(),
                counts.traffic() ? counts.errorRatio() * 100 : 0);
    }

    /** Its message holds figures, which alone are no reason to write a status. */
    static Condition withoutFigures(Condition condition) {
        return condition.getType().equals(TYPE)
                ? new ConditionBuilder(condition).withMessage("").build()
                : condition;
    }

    /** Whether it was said last that the canary is worse. */
    static boolean saidWorse(ServiceSLO slo) {
        return Optional.ofNullable(slo.getStatus()).flatMap(status -> Optional.ofNullable(status.conditions())).stream()
                .flatMap(List::stream)
                .anyMatch(c -> c.getType().equals(TYPE) && c.getReason().equals(WORSE));
    }
}
