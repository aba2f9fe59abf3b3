package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.fencing.FenceCheck;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.Promote;
import dev.siaga.rules.failover.model.FailoverDecision.StepDown;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Bandung has won and has its permit, but its Patroni is still a standby cluster. */
class PromotionTest {
    private static final Duration LIMIT = Given.TIMING.databaseDownAfter().plus(Given.TIMING.lease());

    @Test
    void it_tries_for_a_lease_longer_than_its_database_is_given_and_then_gives_up() {
        assertInstanceOf(Promote.class, won(LIMIT.minusMillis(1)).decision());
        assertEquals(
                Reason.DATABASE_DOWN,
                assertInstanceOf(StepDown.class, won(LIMIT).decision()).reason());
    }

    @Test
    void after_a_short_reign_it_tries_for_longer() {
        assertInstanceOf(Promote.class, won(LIMIT).afterShortReigns(1).decision());
    }

    @Test
    void it_goes_on_trying_while_no_other_city_would_take_over() {
        assertInstanceOf(
                Promote.class, won(LIMIT).without(JAKARTA).without(SURABAYA).decision());
        assertInstanceOf(Promote.class, won(LIMIT).paused().decision());
    }

    @Test
    void a_city_that_had_a_primary_in_this_epoch_is_promoted_again() {
        assertInstanceOf(Promote.class, won(LIMIT).lastPrimary("member-0").decision());

        var calledOff = new EpochRecord.Handover(JAKARTA, "move", Given.NOW.minusSeconds(1), false);
        Given restarted = won(LIMIT).record(Given.record(2, BANDUNG).handing(calledOff));
        assertInstanceOf(Promote.class, restarted.lastPrimary(Optional.empty()).decision());
    }

    @Test
    void an_operator_that_starts_meanwhile_checks_the_fence_before_it_promotes_or_gives_up() {
        Given withoutPermit = Given.in(BANDUNG).holder(BANDUNG, 2);

        assertInstanceOf(
                Hold.class, withoutPermit.ineligibleReason(FenceCheck.UNCHECKED).decision());
        assertInstanceOf(
                Hold.class,
                won(Duration.ZERO).ineligibleReason(FenceCheck.UNCHECKED).decision());
    }

    private static Given won(Duration ago) {
        return Given.in(BANDUNG)
                .holder(BANDUNG, 2)
                .permit(new Permit.Primary(2, Given.NOW.plusSeconds(5)))
                .heldFor(ago);
    }
}
