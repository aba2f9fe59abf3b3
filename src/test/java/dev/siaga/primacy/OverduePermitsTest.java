package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.Permit;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Permits of six seconds that are renewed every two. */
class OverduePermitsTest {
    @ParameterizedTest
    @CsvSource({"PT3S, PT14S, PT6S", "PT1S, PT30S, PT10S"})
    void a_permit_with_most_of_its_time_left_is_not_overdue(Duration every, Duration permit, Duration after) {
        assertEquals(after, OverduePermits.after(every, permit));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
    many are a round late,              31, 9, 4001, true
    their round is still under way,     31, 9, 4000, false
    they have ended: nothing saves them, 31, 9, 6001, false
    few are late for their own reasons, 31, 8, 4001, false
    few estates need little time,       30, 9, 4001, false
    """)
    void other_work_waits_only_where_that_helps(
            String why, int estates, int primaries, long renewedMillisAgo, boolean waits) {
        var clock = new TurnedClock();
        List<EstateRuntime> all =
                Stream.generate(() -> GivenEstate.at(clock)).limit(estates).toList();
        all.subList(0, primaries)
                .forEach(estate ->
                        estate.permitSeen(new Permit.Primary(1, clock.now().plusSeconds(6))));
        clock.passes(Duration.ofMillis(renewedMillisAgo));

        assertEquals(waits, OverduePermits.many(all), why);
    }
}
