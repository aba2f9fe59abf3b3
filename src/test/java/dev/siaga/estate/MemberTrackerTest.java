package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Reason;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MemberTrackerTest {
    private final TurnedClock clock = new TurnedClock();
    private final MemberTracker sight = new MemberTracker(clock);

    @Test
    void a_look_that_ends_after_a_later_one_shows_nothing_new() {
        long first = sight.begin();
        long second = sight.begin();

        assertTrue(sight.newest(second));
        assertFalse(sight.newest(first));
        assertTrue(sight.newest(sight.begin()));
    }

    @Test
    void what_came_of_a_promotion_shows_a_look_that_begins_after_it() {
        assertFalse(sight.awaitsPromotion());
        long before = sight.begin();
        sight.promoted();

        sight.newest(before);
        assertTrue(sight.awaitsPromotion());

        sight.newest(sight.begin());
        assertFalse(sight.awaitsPromotion());
    }

    @Test
    void where_no_look_ends_patroni_is_told_again_after_two_seconds() {
        sight.promoted();

        clock.passes(Duration.ofSeconds(2));

        assertFalse(sight.awaitsPromotion());
    }

    @Test
    void who_can_only_wait_for_another_city_looks_at_its_own_as_at_rest() {
        sight.decided(new Hold(Reason.CATCHING_UP, "its own members have to receive the rest"), false);
        assertTrue(sight.presses());

        sight.decided(new Hold(Reason.AWAITING_NEW_PRIMARY, "another city has won"), false);
        assertFalse(sight.presses());

        sight.hurry();
        assertTrue(sight.presses());
    }

    @Test
    void the_successor_of_a_planned_move_looks_often_while_it_still_follows() {
        var follows = new Hold(Reason.FOLLOWING, "the primary hasn't stopped yet");

        sight.decided(follows, true);
        assertTrue(sight.presses());

        sight.decided(follows, false);
        assertFalse(sight.presses());
    }

    @Test
    void one_late_look_without_an_answer_does_not_use_up_the_time_that_a_database_is_given() {
        sight.primaryMissing(true);
        clock.passes(Duration.ofSeconds(11));
        sight.begin();
        clock.passes(Duration.ofSeconds(2));
        assertEquals(Duration.ofSeconds(6), sight.primaryMissing(false));

        clock.passes(Duration.ofSeconds(11));
        sight.begin();
        assertEquals(Duration.ofSeconds(17), sight.primaryMissing(false));
    }
}
