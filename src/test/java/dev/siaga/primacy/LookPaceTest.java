package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.Permit;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Permits of six seconds. */
class LookPaceTest {
    private static final Duration EVERY = Duration.ofMillis(900);

    private static List<EstateRuntime> unguarded(int many) {
        return IntStream.range(0, many)
                .mapToObj(_ -> GivenEstate.at(new TurnedClock()))
                .toList();
    }

    @Test
    void a_few_estates_are_looked_at_as_often_as_is_set() {
        var all = unguarded(20);

        assertEquals(EVERY, LookPace.of(all, EVERY, false).of(all.getFirst()).usually());
    }

    @Test
    void hundreds_that_are_not_guarded_yet_are_looked_at_seldom_and_slow_down_no_failover() {
        var all = unguarded(300);
        EstateRuntime failing = all.getFirst();
        failing.permitSeen(new Permit.Standby(1));
        failing.looks().hurry();

        var pace = LookPace.of(all, EVERY, false);

        assertEquals(EVERY, pace.of(failing).usually());
        assertEquals(Duration.ZERO, pace.of(failing).pressing());
        assertEquals(Duration.ofSeconds(40), pace.of(all.getLast()).usually());
    }

    @Test
    void while_renewals_are_late_each_has_two_looks_within_its_permit_and_a_failover_all_that_it_needs() {
        var all = unguarded(300);
        all.forEach(estate -> estate.permitSeen(new Permit.Standby(1)));
        all.getFirst().looks().hurry();

        var pace = LookPace.of(all, EVERY, true);

        assertEquals(Duration.ofSeconds(3), pace.of(all.getLast()).usually());
        assertEquals(Duration.ZERO, pace.of(all.getFirst()).pressing());
        assertEquals(Duration.ofMillis(10), LookPace.share(all, true));
    }

    @Test
    void if_all_looks_hang_each_estate_still_has_three_within_its_permit() {
        assertEquals(Duration.ofMillis(20), LookPace.share(unguarded(100), false));
    }
}
