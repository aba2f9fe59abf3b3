package dev.siaga.rules.page;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * One change of the primary city, with what was measured of it; empty is what isn't known yet.
 *
 * @param noLossExpected whether it relied on synchronous commits, and the old primary hasn't reported yet
 * @param lostWithin while it isn't known what was lost: nothing older than what was written in the last so much time
 * @param marks when its stages changed, as far as this operator saw it
 */
public record MoveLine(
        long epoch,
        Optional<String> from,
        String to,
        String reason,
        Instant startedAt,
        Optional<Instant> completedAt,
        OptionalDouble outageSeconds,
        boolean noLossExpected,
        OptionalLong lostBytes,
        Optional<Duration> lostWithin,
        CourseLeg.Marks marks) {

    /** How long each stage took; empty until it is over, and while no stage is known. */
    public List<CourseLeg> course() {
        return completedAt.map(end -> CourseLeg.of(startedAt, marks, end)).orElse(List.of());
    }
}
