package dev.siaga.primacy;

import dev.siaga.operator.Conditions;
import dev.siaga.rules.failover.model.PromotionProtection;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;

/** Tells whether a promotion that outlives its lock is ended also when no operator lives, and what is missing. */
final class PromotionCondition {
    static final String TYPE = "PromotionCovered";

    private PromotionCondition() {}

    static Condition of(Conditions conditions, PromotionProtection cover) {
        return switch (cover) {
            case PromotionProtection.Watchdog _ ->
                conditions.of(
                        TYPE,
                        true,
                        "Watchdog",
                        "a required watchdog resets a member whose promotion outlives its lock");
            case PromotionProtection.Agent _ ->
                conditions.of(
                        TYPE,
                        true,
                        "Guarded",
                        "the fencing agent ends a promotion when the permit expires, before another city may be promoted");
            case PromotionProtection.Hook(Duration after) ->
                conditions.of(
                        TYPE,
                        true,
                        "Guarded",
                        "Patroni's hook ends a promotion whose lock wasn't renewed for %d s, before another city may be promoted"
                                .formatted(after.toSeconds()));
            case PromotionProtection.NoHook(Duration most) ->
                conditions.of(
                        TYPE,
                        false,
                        "NoHook",
                        "Patroni doesn't stop a promotion that is under way when its lock is lost, and a long read"
                                + " query can delay its end: without a running operator this city could accept writes after"
                                + " another was promoted; "
                                + remedy(most));
            case PromotionProtection.TooSlow(Duration after, Duration most) ->
                conditions.of(
                        TYPE,
                        false,
                        "HookTooSlow",
                        "Patroni's hook ends a promotion only when its lock wasn't renewed for %d s; "
                                        .formatted(after.toSeconds())
                                + remedy(most));
            case PromotionProtection.Unknown _ ->
                conditions.unknown(TYPE, "NoMembers", "no member of this city has answered");
        };
    }

    private static String remedy(Duration most) {
        return "give Patroni's dynamic configuration postgresql.pre_promote with guard-promotion.py of the samples and --after of at most %d, or require a watchdog (fence.watchdogRequired)"
                .formatted(most.toSeconds());
    }
}
