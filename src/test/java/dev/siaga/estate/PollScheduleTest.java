package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Reason;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PollScheduleTest {
    private static final Duration INTERVAL = Duration.ofMillis(900);

    private final TurnedClock clock = new TurnedClock();
    private final EstateState estate = GivenEstate.at(clock);
    private final PollSchedule schedule = estate.schedule();

    @Test
    void who_can_only_wait_for_another_city_looks_at_its_own_as_at_rest() {
        schedule.decided(new Hold(Reason.CATCHING_UP, "its own members have to receive the rest"), false);
        assertTrue(schedule.isUrgent());

        schedule.decided(new Hold(Reason.AWAITING_NEW_PRIMARY, "another city has won"), false);
        assertFalse(schedule.isUrgent());

        schedule.hurry();
        assertTrue(schedule.isUrgent());
    }

    @Test
    void the_successor_of_a_planned_move_looks_often_while_it_still_follows() {
        var follows = new Hold(Reason.FOLLOWING, "the primary hasn't stopped yet");

        schedule.decided(follows, true);
        assertTrue(schedule.isUrgent());

        schedule.decided(follows, false);
        assertFalse(schedule.isUrgent());
    }

    @Test
    void between_two_renewals_one_poll_is_needed() {
        renewsEveryTwoSeconds();
        clock.passes(Duration.ofMillis(500));
        assertTrue(schedule.canSkip(INTERVAL));
        clock.passes(Duration.ofMillis(500));
        assertFalse(schedule.canSkip(INTERVAL));
        polled();
        clock.passes(INTERVAL);
        assertTrue(schedule.canSkip(INTERVAL));
    }

    @Test
    void a_replica_that_renews_no_more_goes_on_polling() {
        renewsEveryTwoSeconds();
        clock.passes(Duration.ofSeconds(1));
        polled();
        clock.passes(PollSchedule.LONGEST_INTERVAL);
        assertFalse(schedule.canSkip(INTERVAL));
    }

    @Test
    void a_skipped_poll_is_due_again_after_the_interval_or_when_something_is_under_way() {
        schedule.skipped();
        assertFalse(schedule.isDue(INTERVAL));
        clock.passes(INTERVAL);
        assertTrue(schedule.isDue(INTERVAL));
        schedule.skipped();
        schedule.hurry();
        assertTrue(schedule.isDue(INTERVAL));
    }

    private void renewsEveryTwoSeconds() {
        schedule.renewing();
        clock.passes(Duration.ofSeconds(1));
        polled();
        clock.passes(Duration.ofSeconds(1));
        schedule.renewing();
    }

    private void polled() {
        estate.observed(GivenEstate.look(clock.now(), true));
    }
}
