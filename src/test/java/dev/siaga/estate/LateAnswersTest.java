package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.Timing;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times are seconds since this city won epoch 2. */
class LateAnswersTest {
    private static final Timing TIMING = GivenEstate.heard(Map.of()).estate().timing();
    private static final EpochRecord WON = GivenEstate.record(2, 1000);
    private static final EpochRecord WAITING = WON.received(new SyncStandbySet(true, Map.of(), 0, false));

    private final LateAnswers answers = new LateAnswers();

    @ParameterizedTest
    @CsvSource(textBlock = """
            # late before it won, late after, the permit ends, whether the city goes last
            -5,   3,    6,    true
            -600, 3,    6,    false
            -5,   3,    3600, false
            -5,   3598, 3600, false
            """)
    void a_second_try_counts_if_it_was_short_and_slow_before_and_after(int before, int after, int ends, boolean last) {
        answers.late(1, at(before));
        answers.late(2, at(after));

        assertEquals(last, cost(WON, new Permit.Primary(2, at(ends)), ends + 20));
    }

    @Test
    void a_first_outage_leaves_the_city_its_place_since_a_failover_may_lose_writes() {
        answers.late(2, at(3));
        answers.late(2, at(5));

        assertFalse(cost(WON, new Permit.Primary(2, at(6)), 20));
    }

    @Test
    void a_permit_that_ends_while_the_api_server_is_quick_again_is_not_its_fault() {
        answers.late(1, at(-5));

        assertFalse(cost(WON, new Permit.Primary(2, at(6)), 20));
    }

    @Test
    void only_a_permit_that_has_ended_or_was_never_written_counts() {
        answers.late(1, at(-5));
        answers.late(2, at(3));

        assertFalse(cost(WON, new Permit.Primary(2, at(6)), 5));
        assertFalse(cost(WON, new Permit.Standby(2), 20));
        assertTrue(cost(WON, new Permit.Standby(1), 20));
    }

    @Test
    void where_commits_wait_two_late_answers_near_the_permits_end_are_enough() {
        Permit permit = new Permit.Primary(2, at(3600));
        answers.late(2, at(100));
        answers.late(2, at(3599));
        assertFalse(cost(WAITING, permit, 3610));

        answers.late(2, at(3604));
        assertTrue(cost(WAITING, permit, 3610));
    }

    private boolean cost(EpochRecord won, Permit permit, int now) {
        return answers.cost(won, permit, at(now), TIMING);
    }

    private static Instant at(int seconds) {
        return WON.since().plusSeconds(seconds);
    }
}
