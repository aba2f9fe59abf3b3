package dev.siaga.primacy;

import dev.siaga.operator.Conditions;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.RpoBudget;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.Locale;

/** Tells whether the policy's timeouts can keep its RPO in a network partition. */
final class RpoCondition {
    private static final String TYPE = "RpoCovered";

    private RpoCondition() {}

    static Condition of(Conditions conditions, Estate estate) {
        if (estate.commits() == Estate.Commits.WAIT) {
            return conditions.of(
                    TYPE, true, "CommitsWait", "commits wait for other cities, so a network partition loses none");
        }
        RpoBudget budget = RpoBudget.of(estate.timing());
        String stops = "in a network partition, the operator stops commits up to %s s after the last renewal"
                .formatted(seconds(budget.limitAfter().plus(budget.toStop())));
        return budget.needed()
                .map(least -> conditions.of(
                        TYPE,
                        false,
                        "RpoTooShort",
                        "%s, so a failover can lose more than rpo: raise rpo to %ds, lower lease.renewEvery, or set replication: Synchronous"
                                .formatted(stops, Math.ceilDiv(least.toMillis(), 1000))))
                .orElseGet(() -> conditions.of(
                        TYPE,
                        true,
                        "WithinRpo",
                        "%s, which leaves %s s of rpo for replication lag".formatted(stops, seconds(budget.lag()))));
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1000.0);
    }
}
