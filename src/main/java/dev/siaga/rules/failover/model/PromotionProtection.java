package dev.siaga.rules.failover.model;

import java.time.Duration;

/**
 * Whether a promotion that outlives its lock is ended before any other city may be promoted, even when the operator is dead. Patroni doesn't do
 * it: PostgreSQL opens when it has replayed its log, and a long read query delays that without limit. While the operator lives it removes such a
 * member. It is a warning: it changes nothing about who may hold primacy.
 */
public sealed interface PromotionProtection {

    /** A required watchdog resets the machine: Patroni feeds it only when it has renewed its lock. */
    record Watchdog() implements PromotionProtection {}

    /** Siaga's fencing agent in each member's Pod ends it. */
    record Agent() implements PromotionProtection {}

    /** The hook of the samples ends it when its lock went without a renewal for so long. */
    record Hook(Duration after) implements PromotionProtection {}

    /** Patroni runs no such hook; {@code most} is how long its lock might go without a renewal. */
    record NoHook(Duration most) implements PromotionProtection {}

    /** It does, and too late. */
    record TooSlow(Duration after, Duration most) implements PromotionProtection {}

    /** No member told its configuration yet. */
    record Unknown() implements PromotionProtection {}
}
