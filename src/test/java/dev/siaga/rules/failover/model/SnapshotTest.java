package dev.siaga.rules.failover.model;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.report.NextPrimary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SnapshotTest {
    private static final Duration GONE = Duration.ofSeconds(1);

    @Test
    void a_holder_that_is_gone_and_from_which_nothing_streams_is_silent() {
        assertTrue(in(BANDUNG)
                .holderGone(GONE)
                .observation(standby(false))
                .snapshot()
                .lastHolderSilent());
    }

    @Test
    void a_holder_that_still_streams_is_not_silent_though_its_operator_is_dead() {
        assertFalse(in(BANDUNG)
                .holderGone(GONE)
                .observation(standby(true))
                .snapshot()
                .lastHolderSilent());
    }

    @Test
    void a_holder_that_holds_is_not_silent_though_nothing_streams() {
        assertFalse(in(BANDUNG).observation(standby(false)).snapshot().lastHolderSilent());
    }

    @Test
    void a_city_is_not_silent_to_itself() {
        assertFalse(in(JAKARTA)
                .holderGone(GONE)
                .observation(standby(false))
                .snapshot()
                .lastHolderSilent());
    }

    @Test
    void of_a_lost_quorum_nobody_knows_who_is_silent() {
        assertFalse(in(BANDUNG)
                .holderGone(GONE)
                .quorumLost()
                .observation(standby(false))
                .snapshot()
                .lastHolderSilent());
    }

    @Test
    void who_sees_no_running_member_knows_nothing_of_the_holder() {
        assertFalse(in(BANDUNG)
                .holderGone(GONE)
                .observation(Given.noMembers())
                .snapshot()
                .lastHolderSilent());
    }

    @Test
    void who_receives_nothing_from_a_holder_that_it_cannot_reach_knows_it_out_of_reach() {
        Observation nothing = SynchronousGiven.receivingNothing();

        assertTrue(seen(nothing, SynchronousGiven.lost(Optional.empty())).holderOutOfReach());
        assertFalse(seen(nothing, Streams.UNKNOWN).holderOutOfReach());
        assertFalse(seen(standby(true), SynchronousGiven.lost(Optional.empty())).holderOutOfReach());
    }

    @Test
    void primacy_is_handed_over_from_the_note_of_a_planned_move_until_the_successor_has_it() {
        assertTrue(in(BANDUNG).handover(BANDUNG, GONE).snapshot().handedOver());
        assertFalse(in(BANDUNG).handed(BANDUNG, "done").snapshot().handedOver());
    }

    @Test
    void only_the_target_of_a_move_that_is_under_way_succeeds() {
        assertTrue(in(BANDUNG).handover(BANDUNG, GONE).snapshot().succeeds());
        assertFalse(in(SURABAYA).handover(BANDUNG, GONE).snapshot().succeeds());
        assertFalse(in(BANDUNG).handed(BANDUNG, "done").snapshot().succeeds());
    }

    @Test
    void whose_clients_wait_for_a_city_that_has_just_won_awaits_that_it_writes() {
        var follows = new FailoverDecision.Hold(Reason.FOLLOWING, "");
        Given won = in(BANDUNG).holder(SURABAYA, 2);

        assertTrue(NextPrimary.awaited(won.heldFor(GONE).snapshot(), follows));
        assertFalse(NextPrimary.awaited(won.heldFor(Duration.ofSeconds(10)).snapshot(), follows));
        assertFalse(NextPrimary.awaited(in(BANDUNG).heldFor(GONE).snapshot(), follows), "Jakarta writes");
        assertFalse(NextPrimary.awaited(
                in(SURABAYA).holder(SURABAYA, 2).heldFor(GONE).snapshot(), follows));
    }

    @Test
    void who_yields_awaits_another_city_and_who_follows_does_not() {
        assertTrue(new FailoverDecision.Hold(Reason.YIELDING, "").awaitsAnother());
        assertFalse(new FailoverDecision.Hold(Reason.FOLLOWING, "").awaitsAnother());
    }

    private static Snapshot seen(Observation observation, Streams streams) {
        return SynchronousGiven.snapshot(in(BANDUNG).observation(observation), streams, Estate.Commits.WAIT);
    }

    private static Observation standby(boolean streaming) {
        return new Observation.Observed(
                NOW,
                List.of(member(Member.Role.STANDBY_LEADER, streaming), member(Member.Role.REPLICA, true)),
                Optional.of(Given.settings(Optional.of(JAKARTA))),
                Duration.ZERO);
    }

    private static Member member(Member.Role role, boolean streaming) {
        return new Member.Running(
                role.name(),
                "10.0.0.1",
                role,
                1,
                new Lsn(1000),
                streaming,
                Optional.of(Given.SYSTEM),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
    }
}
