package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.FailoverDecision.Promote;
import dev.siaga.rules.failover.Member;
import dev.siaga.rules.failover.Reason;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RushTest {
    private static final Crowd MANY = new Crowd(300);

    private final TurnedClock clock = new TurnedClock();
    private final Rush rush = new Rush(clock);

    @ParameterizedTest
    @CsvSource({"31, 11, true", "31, 10, false", "30, 30, false"})
    void it_lasts_only_while_many_of_many_wait(int estates, int due, boolean lasts) {
        rush.seen(MANY, 200);
        rush.seen(new Crowd(estates), due);

        assertEquals(lasts, rush.lasts());
    }

    @Test
    void steps_that_fail_for_good_leave_every_other_minute_to_statuses() {
        for (int second = 0; second < 300; second++) {
            rush.seen(MANY, 0);
            rush.seen(MANY, 200);
            assertEquals(second / 60 % 2 == 0, rush.lasts(), "at second " + second);
            clock.passes(Duration.ofSeconds(1));
        }
    }

    @Test
    void an_installation_is_none_nor_is_a_failover_that_waits_for_people() {
        var standby = GivenEstate.look(clock.now(), true, GivenEstate.runs(Member.Role.STANDBY_LEADER));
        var primary = GivenEstate.look(clock.now(), false, GivenEstate.runs(Member.Role.PRIMARY));

        assertTrue(Rush.counts(new Contend(2, Reason.HOLDER_LOST, ""), standby));
        assertTrue(Rush.counts(new Promote(2, Reason.EPOCH_WON, ""), standby));
        assertFalse(Rush.counts(new Contend(1, Reason.ADOPTED, ""), primary));
        assertFalse(Rush.counts(new Promote(1, Reason.EPOCH_WON, ""), primary));
        assertFalse(Rush.counts(new Hold(Reason.NO_CANDIDATE, ""), standby));
    }
}
