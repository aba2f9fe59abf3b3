package dev.siaga.rules.failover;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a replica knows, from more than one look, of members that Patroni can't start.
 *
 * @param turnedAt when this replica saw its city come to the permit's epoch; empty if that was before its time
 * @param failing those whose last start has failed, and that weren't cloned again for that in this epoch
 */
public record Starts(Optional<Instant> turnedAt, List<Failing> failing) {
    public static final Starts UNKNOWN = new Starts(Optional.empty(), List.of());

    /**
     * @param time how long its starts have failed although its city had a leader to follow
     * @param ranAt when it was last seen to run
     */
    public record Failing(String member, Duration time, Optional<Instant> ranAt) {}

    public Starts {
        failing = List.copyOf(failing);
    }
}
