package dev.siaga.primacy;

import dev.siaga.estate.EstateRuntime;
import dev.siaga.rules.failover.Permit;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Who is renewed first. A busy operator doesn't finish each round, and in a fixed order the same estates would be left
 * out until their permits end.
 */
final class RenewalOrder {
    private RenewalOrder() {}

    /** First the permit that ends next. Who has none that runs only tells others of itself, and comes last. */
    static List<EstateRuntime> of(List<EstateRuntime> estates) {
        // Each is asked once: a sort fails if its keys change under it.
        return estates.stream()
                .map(estate -> Map.entry(estate, end(estate)))
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static Instant end(EstateRuntime estate) {
        return estate.permit() instanceof Permit.Primary held
                        && !held.endedAt(estate.clock().now())
                ? held.until()
                : Instant.MAX;
    }
}
