package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.client.WriteProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * How another city took the place of the primary.
 *
 * @param firstWrite from the fault to the first commit that the new primary told to one city's writer
 * @param handover the same move as the probes saw it
 */
record Replacement(City primary, Duration firstWrite, WriteProbe.Handover handover) {
    /** The old primary may stop, write again and stop for good. What it acknowledges between is no takeover. */
    static Replacement await(RunningEstate running, City old, Instant fault, City writer, Duration atMost) {
        running.awaitRecovery(fault, writer, atMost);
        City primary = running.untilFound(
                "one primary, outside " + old,
                atMost,
                () -> running.estate().primary().map(DatabaseMember::city).filter(city -> !city.equals(old)));
        // Patroni shows a new primary before it takes the first write.
        return new Replacement(
                primary,
                running.untilFound(
                        "the writer of " + writer + " to write in " + primary,
                        atMost,
                        () -> running.judges().journal(writer).firstCommitIn(primary, fault)),
                running.untilFound("the probe to write in " + primary, atMost, () -> handover(running, primary)));
    }

    private static Optional<WriteProbe.Handover> handover(RunningEstate running, City to) {
        return running.judges().probe().handovers().reversed().stream()
                .findFirst()
                .filter(last -> last.after().city().equals(to.name()));
    }
}
