package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Follow;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.TimelineHistory;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Jakarta was cut off, Bandung has won epoch 2 and doesn't accept writes yet; Surabaya, at position 1000, had sealed
 * itself off too.
 */
class EarlyFollowTest {
    @Test
    void who_has_nothing_that_the_winner_lacks_turns_to_it_before_it_writes() {
        Follow follow = assertInstanceOf(Follow.class, decided(wonAt(1, 1000)));

        assertEquals(BANDUNG, follow.city());
    }

    @Test
    void after_a_planned_move_it_turns_without_having_sealed_itself_off() {
        Observation streams = Given.standbyOf(JAKARTA);

        assertInstanceOf(Follow.class, decided(wonAt(1, 1000, true).observation(streams)));
        assertEquals(
                Reason.AWAITING_NEW_PRIMARY,
                decided(wonAt(1, 999, true).observation(streams)).reason());
    }

    /** The old primary starts again in recovery, and would send it diverged WAL after the last poll. */
    @Test
    void after_a_failover_it_first_stops_receiving_from_the_old_primary() {
        assertInstanceOf(
                FailoverDecision.StopReceiving.class,
                SynchronousGiven.decision(wonAt(1, 1000).observation(Given.standbyOf(JAKARTA)), Streams.UNKNOWN));
    }

    @Test
    void who_has_more_waits_until_it_can_be_rewound() {
        assertEquals(Reason.AWAITING_NEW_PRIMARY, decided(wonAt(1, 999)).reason());
    }

    @Test
    void who_is_on_another_timeline_waits_until_the_new_one_is_told() {
        assertEquals(Reason.AWAITING_NEW_PRIMARY, decided(wonAt(2, 1000)).reason());
    }

    @Test
    void who_has_not_followed_the_holder_before_waits() {
        assertEquals(
                Reason.AWAITING_NEW_PRIMARY,
                decided(wonAt(1, 1000).permit(new Permit.Standby(0))).reason());
    }

    @Test
    void where_commits_wait_for_nobody_there_is_no_hurry() {
        assertEquals(
                Reason.AWAITING_NEW_PRIMARY,
                SynchronousGiven.decision(wonAt(1, 1000), Streams.UNKNOWN, Estate.Commits.ALONE)
                        .reason());
    }

    private static FailoverDecision decided(Given given) {
        return SynchronousGiven.decision(given, SynchronousGiven.lost(Optional.of("member-0")));
    }

    private static Given wonAt(long timeline, long position) {
        return wonAt(timeline, position, false);
    }

    private static Given wonAt(long timeline, long position, boolean handed) {
        EpochRecord won = Given.record(2, BANDUNG);
        TimelineHistory.Win win =
                new TimelineHistory.Win(2, Optional.of(BANDUNG), timeline, new Lsn(position), handed, Optional.empty());
        return in(SURABAYA)
                .holder(BANDUNG, 2)
                .without(JAKARTA)
                .permit(new Permit.Standby(1))
                .observation(SynchronousGiven.receivingNothing())
                .record(won.renewed(
                        timeline,
                        won.position(),
                        won.floor(),
                        won.fenceGrace(),
                        won.lease(),
                        TimelineHistory.UNKNOWN.won(win)));
    }
}
