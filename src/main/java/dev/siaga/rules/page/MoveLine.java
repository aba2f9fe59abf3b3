package dev.siaga.rules.page;

import dev.siaga.rules.words.ReportedLoss;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * One change of the primary city, with what was measured of it; empty is what isn't known yet.
 *
 * @param givenUpBytes the WAL that only the old primary had when it came back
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
        ReportedLoss loss,
        OptionalLong givenUpBytes,
        CourseLeg.Marks marks) {

    /** How long each stage took; empty until it is over, and while no stage is known. */
    public List<CourseLeg> course() {
        return completedAt.map(end -> CourseLeg.of(startedAt, marks, end)).orElse(List.of());
    }
}
