package dev.siaga.rules.failover.switchover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Members;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Jakarta hands primacy to Bandung, and its API server lets nobody undo what makes it a standby. */
class SwitchoverTest {
    private static final Duration AGO = Duration.ofSeconds(2);
    private static final Heartbeat UNSTEADY =
            Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000).standing(Heartbeat.Standing.SOUND.unsteady(true));

    @Test
    void it_waits_until_the_successor_streams_steadily() {
        Given asked = in(JAKARTA).requested(BANDUNG, "move-1");
        assertInstanceOf(FailoverDecision.Demote.class, asked.decision());

        assertEquals(
                Reason.SWITCHOVER_WAITS, asked.heartbeat(UNSTEADY).decision().reason());
    }

    @Test
    void so_does_an_automatic_failback() {
        Given due = in(JAKARTA).failingBackTo(BANDUNG).heldFor(Duration.ofHours(1));
        assertInstanceOf(FailoverDecision.Demote.class, due.decision());

        assertInstanceOf(FailoverDecision.Serve.class, due.heartbeat(UNSTEADY).decision());
    }

    @Test
    void it_waits_while_a_logical_consumer_could_hold_up_the_shutdown() {
        var hold = assertInstanceOf(
                FailoverDecision.Hold.class,
                in(JAKARTA).requested(BANDUNG, "move-1").observation(consumed()).decision());

        assertEquals(Reason.SWITCHOVER_WAITS, hold.reason());
        assertTrue(hold.message().contains("'debezium'"), hold::message);
        assertInstanceOf(
                FailoverDecision.Serve.class,
                in(JAKARTA)
                        .failingBackTo(BANDUNG)
                        .heldFor(Duration.ofHours(1))
                        .observation(consumed())
                        .decision());
    }

    @Test
    void it_waits_for_a_logical_slot_that_would_be_lost_with_unread_changes() {
        LogicalSlots elsewhere = slot(1, List.of(Given.SURABAYA), false);

        var hold = assertInstanceOf(
                FailoverDecision.Hold.class,
                in(JAKARTA).requested(BANDUNG, "move-1").logicalSlots(elsewhere).decision());

        assertEquals(Reason.SWITCHOVER_WAITS, hold.reason());
        assertTrue(hold.message().contains("the logical slot debezium"), hold::message);
        assertInstanceOf(
                FailoverDecision.Serve.class,
                in(JAKARTA)
                        .failingBackTo(BANDUNG)
                        .heldFor(Duration.ofHours(1))
                        .logicalSlots(elsewhere)
                        .decision());
        assertInstanceOf(
                FailoverDecision.Hold.class,
                in(JAKARTA)
                        .requested(BANDUNG, "move-1")
                        .logicalSlots(slot(7, List.of(BANDUNG), true))
                        .decision(),
                "the record is that of another primary");
    }

    @Test
    void a_slot_that_survives_or_is_read_to_its_end_or_whose_loss_is_accepted_holds_nothing_up() {
        FailoverDecision without = in(JAKARTA).requested(BANDUNG, "move-1").decision();

        assertEquals(
                without,
                in(JAKARTA)
                        .requested(BANDUNG, "move-1")
                        .logicalSlots(slot(1, List.of(BANDUNG), false))
                        .decision());
        assertEquals(
                without,
                in(JAKARTA)
                        .requested(BANDUNG, "move-1")
                        .logicalSlots(slot(1, List.of(), true))
                        .decision());
        assertEquals(
                without,
                in(JAKARTA)
                        .switchoverWithSlotLoss(BANDUNG, "move-1")
                        .logicalSlots(slot(1, List.of(), false))
                        .decision());
    }

    private static LogicalSlots slot(long timeline, List<City> survivesIn, boolean readToEnd) {
        return new LogicalSlots(
                1,
                "member-0",
                timeline,
                Map.of(),
                List.of(new LogicalSlots.Slot("debezium", "orders", Optional.empty(), survivesIn, readToEnd)),
                List.of());
    }

    private static Observation consumed() {
        return new Observation.Observed(
                NOW,
                List.of(Members.feeding(
                        "member-0", Member.Role.PRIMARY, Followers.UNKNOWN.withConsumers(Set.of("debezium")))),
                Given.primary().settings(),
                Duration.ZERO);
    }

    @Test
    void the_permit_says_standby_as_soon_as_every_member_is_in_recovery() {
        assertInstanceOf(
                FailoverDecision.MarkStandby.class,
                handing(NOW.minus(AGO)).observation(Given.standbyOf(BANDUNG)).decision());
    }

    @Test
    void it_waits_while_the_last_primary_may_have_more_than_is_known() {
        holds(handing(NOW.minus(AGO)).lastPrimary("a").observation(Given.halfStandbyOf(BANDUNG, "b", "a")));
    }

    @Test
    void where_a_member_was_promoted_meanwhile_the_city_goes_on_at_once() {
        assertInstanceOf(
                FailoverDecision.AbortSwitchover.class,
                handing(NOW.minus(AGO)).observation(Given.standbyOn(BANDUNG, 2)).decision());
    }

    /** Patroni may have begun to promote it again just before it was told, and nothing shows that. */
    @Test
    void a_primary_that_had_stopped_by_itself_goes_on() {
        var before = new LastPrimary("member-0", 1, false);

        assertInstanceOf(
                FailoverDecision.AbortSwitchover.class,
                handing(NOW.minus(AGO))
                        .lastPrimary(Optional.of(before))
                        .observation(Given.standbyOf(BANDUNG))
                        .decision());
    }

    @Test
    void only_a_city_whose_primary_runs_is_told_to_stand_by() {
        assertInstanceOf(FailoverDecision.Demote.class, handing(NOW.minus(AGO)).decision());
        holds(handing(NOW.minus(AGO)).observation(Given.readOnly()));
    }

    @Test
    void what_an_earlier_move_has_seen_to_does_not_count_for_this_one() {
        assertInstanceOf(
                FailoverDecision.StepDown.class,
                handing(NOW.minusSeconds(60))
                        .observation(Given.standbyOf(BANDUNG))
                        .decision());
    }

    /** As after a restart of the operator: it doesn't know which member was primary, so it needs to see all of them. */
    @Test
    void primacy_is_handed_over_once_the_successor_can_be_told_enough() {
        Given stopped = handing(NOW.minus(AGO))
                .permit(new Permit.Standby(1))
                .lastPrimary(Optional.empty())
                .observation(Given.halfStandbyOf(BANDUNG, "b", "a"));

        holds(stopped);
        assertInstanceOf(
                FailoverDecision.Release.class,
                stopped.observation(Given.standbyOf(BANDUNG)).decision());
    }

    @Test
    void a_member_that_does_not_come_back_is_not_waited_for_without_end() {
        assertInstanceOf(
                FailoverDecision.Release.class,
                handing(NOW.minusSeconds(60))
                        .handover(BANDUNG, Duration.ofSeconds(60))
                        .permit(new Permit.Standby(1))
                        .lastPrimary(Optional.empty())
                        .observation(Given.halfStandbyOf(BANDUNG, "b", "a"))
                        .decision());
    }

    private static Given handing(Instant move) {
        var permit = new Permit.Primary(1, NOW.plusSeconds(5), false, Optional.empty(), Optional.of(move));
        return in(JAKARTA).handover(BANDUNG, AGO).permit(permit).lastPrimary("member-0");
    }

    private static void holds(Given given) {
        var hold = assertInstanceOf(FailoverDecision.Hold.class, given.decision());
        assertTrue(hold.reason() == Reason.SWITCHING, hold::message);
    }
}
