package dev.siaga.primacy;

import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.rules.failover.Permit;
import dev.siaga.rules.failover.Timing;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;

/** Permits that are a whole round late, and can still be saved. */
final class OverduePermits {
    /** So many may be late for reasons of their own, such as a webhook in their namespace. */
    private static final int FEW = 8;

    private OverduePermits() {}

    /** Whether the operator's other work should wait for them. */
    static boolean many(Collection<EstateRuntime> estates) {
        return new Crowd(estates.size()).many()
                && estates.stream().filter(OverduePermits::overdue).count() > FEW;
    }

    /** How long after its last renewal. One that is renewed very often may miss a round without any danger. */
    static Duration after(Duration renewEvery, Duration permit) {
        return Longer.of(renewEvery.multipliedBy(2), permit.dividedBy(3));
    }

    private static boolean overdue(EstateRuntime estate) {
        Timing timing = estate.estate().timing();
        Instant now = estate.clock().now();
        return estate.permit() instanceof Permit.Primary held
                && !held.endedAt(now)
                && held.renewedAt(timing)
                        .plus(after(timing.renewEvery(), timing.permit()))
                        .isBefore(now);
    }
}
