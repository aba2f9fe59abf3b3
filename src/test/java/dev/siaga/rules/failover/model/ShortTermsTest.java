package dev.siaga.rules.failover.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.Given;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How long a database is given, after reigns that were short. It is given six seconds at first. */
class ShortTermsTest {
    @ParameterizedTest
    @CsvSource({
        "0, 23, 1",
        "0, 24, 0",
        // It was given twelve seconds, so it has to last for longer.
        "1, 47, 2",
        "1, 48, 0",
        "3, 191, 4",
        "3, 192, 0",
        // No more than eightfold.
        "9, 192, 0",
        // The clock of the city that won before is ahead.
        "0, -5, 1"
    })
    void a_reign_is_short_that_lasted_less_than_four_times_what_its_database_was_given(
            int before, long seconds, int after) {
        EpochRecord last = last(before);

        assertEquals(after, last.shortTermsAt(last.since().plusSeconds(seconds), Given.TIMING));
    }

    /** Else an automatic failback could go to and fro for ever between cities whose databases are slow. */
    @ParameterizedTest
    @CsvSource({"0, 23, 0", "2, 95, 2", "2, 96, 0"})
    void a_planned_move_adds_none_and_forgets_none(int before, long seconds, int after) {
        EpochRecord last = last(before);

        assertEquals(after, last.shortTermsHandedAt(last.since().plusSeconds(seconds), Given.TIMING));
    }

    @ParameterizedTest
    @CsvSource({"0, 6", "1, 12", "2, 24", "3, 48", "4, 48", "1000, 48"})
    void each_short_reign_doubles_what_a_database_is_given_up_to_eightfold(int shortReigns, long seconds) {
        assertEquals(Duration.ofSeconds(seconds), Given.TIMING.databaseDownAfter(shortReigns));
    }

    private static EpochRecord last(int shortReigns) {
        var quorum = (Quorum.Reachable)
                Given.in(Given.JAKARTA).afterShortReigns(shortReigns).snapshot().quorum();
        return quorum.epoch().orElseThrow();
    }
}
