package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.operator.TurnedClock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MemberTrackerTest {
    private final TurnedClock clock = new TurnedClock();
    private final MemberTracker sight = new MemberTracker(clock);

    @Test
    void a_look_that_ends_after_a_later_one_shows_nothing_new() {
        long first = sight.beginPoll();
        long second = sight.beginPoll();

        assertTrue(sight.finishPoll(second));
        assertFalse(sight.finishPoll(first));
        assertTrue(sight.finishPoll(sight.beginPoll()));
    }

    @Test
    void what_came_of_a_promotion_shows_a_look_that_begins_after_it() {
        assertFalse(sight.awaitsPromotion());
        long before = sight.beginPoll();
        sight.promoted();

        sight.finishPoll(before);
        assertTrue(sight.awaitsPromotion());

        sight.finishPoll(sight.beginPoll());
        assertFalse(sight.awaitsPromotion());
    }

    @Test
    void where_no_look_ends_patroni_is_told_again_after_two_seconds() {
        sight.promoted();

        clock.passes(Duration.ofSeconds(2));

        assertFalse(sight.awaitsPromotion());
    }

    @Test
    void one_late_look_without_an_answer_does_not_use_up_the_time_that_a_database_is_given() {
        sight.resetPrimaryTimer();
        clock.passes(Duration.ofSeconds(11));
        sight.beginPoll();
        clock.passes(Duration.ofSeconds(2));
        sight.primaryMissed();
        assertEquals(Duration.ofSeconds(6), sight.withoutPrimaryFor());

        clock.passes(Duration.ofSeconds(11));
        sight.beginPoll();
        sight.primaryMissed();
        assertEquals(Duration.ofSeconds(17), sight.withoutPrimaryFor());
    }
}
