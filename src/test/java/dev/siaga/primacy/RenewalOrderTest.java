package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Permit;
import java.util.List;
import org.junit.jupiter.api.Test;

class RenewalOrderTest {
    private final TurnedClock clock = new TurnedClock();

    @Test
    void who_was_left_out_of_the_last_round_is_first_in_the_next() {
        var renewed = endingIn(10);
        var leftOut = endingIn(7);
        var leftOutTwice = endingIn(4);

        assertEquals(
                List.of(leftOutTwice, leftOut, renewed),
                RenewalRounds.byEndOfPermit(List.of(renewed, leftOut, leftOutTwice)));
    }

    @Test
    void a_permit_that_runs_comes_before_a_standby_and_before_one_that_has_ended() {
        var standby = with(new Permit.Standby(1));
        var ended = endingIn(-1);
        var running = endingIn(10);

        assertEquals(List.of(running, standby, ended), RenewalRounds.byEndOfPermit(List.of(standby, ended, running)));
    }

    private EstateState endingIn(int seconds) {
        return with(new Permit.Primary(1, clock.now().plusSeconds(seconds)));
    }

    private EstateState with(Permit permit) {
        var estate = GivenEstate.at(clock);
        estate.permitSeen(permit);
        return estate;
    }
}
