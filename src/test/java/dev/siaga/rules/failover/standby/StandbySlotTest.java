package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverDecision.Follow;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.report.HeartbeatFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A standby city whose members would all stream with the one slot that is kept for it, also a reporting database, which never leads. */
class StandbySlotTest {
    private static final String SLOT = "siaga_bandung";
    private static final Member REPORTS = running("reports", Member.Role.REPLICA, false);
    private static final Member STARTING = Reported.stopped("a", "starting", Optional.of(Member.Role.REPLICA));

    @Test
    void who_may_not_lead_gives_the_slot_up_to_who_cannot_start_without_it() {
        var follow = assertInstanceOf(
                Follow.class, following(Optional.of(SLOT), REPORTS, STARTING).decision());

        assertEquals(Optional.empty(), follow.slot());
        assertEquals(Given.upstream(JAKARTA), follow.upstream());
    }

    @Test
    void the_slot_is_taken_up_again_once_somebody_leads() {
        var leads = running("a", Member.Role.STANDBY_LEADER, true);

        var follow = assertInstanceOf(
                Follow.class, following(Optional.empty(), REPORTS, leads).decision());

        assertEquals(Optional.of(SLOT), follow.slot());
    }

    @Test
    void nothing_changes_while_somebody_leads_with_it() {
        holds(following(Optional.of(SLOT), REPORTS, running("a", Member.Role.STANDBY_LEADER, true)));
    }

    @Test
    void nothing_changes_before_somebody_leads_without_it() {
        holds(following(Optional.empty(), REPORTS, STARTING));
    }

    @Test
    void one_that_may_lead_and_runs_needs_no_help() {
        holds(following(Optional.of(SLOT), REPORTS, STARTING, running("b", Member.Role.REPLICA, true)));
    }

    @Test
    void a_city_without_anybody_who_may_not_lead_is_left_to_patroni() {
        holds(following(Optional.of(SLOT), STARTING));
    }

    @Test
    void where_no_slot_is_kept_there_is_none_to_give_back() {
        var none = Given.in(BANDUNG)
                .observation(evidence(Optional.empty(), REPORTS, running("a", Member.Role.STANDBY_LEADER, true)));

        holds(none);
    }

    @Test
    void members_that_return_together_turn_to_the_new_primary_without_it() {
        var turns = turning(running("a", Member.Role.REPLICA, true), running("b", Member.Role.REPLICA, true));

        assertEquals(Optional.empty(), turns.slot());
    }

    @Test
    void whoever_leads_turns_to_the_new_primary_with_it() {
        var turns = turning(running("a", Member.Role.STANDBY_LEADER, true), STARTING);

        assertEquals(Optional.of(SLOT), turns.slot());
    }

    /** Patroni starts the stream anew for a leader, and again for its slot. */
    @Test
    void a_city_streams_steadily_only_once_its_leader_has_the_slot() {
        var slot = Optional.of(SLOT);
        var leads = running("a", Member.Role.STANDBY_LEADER, true);

        assertTrue(HeartbeatFactory.unsteady(evidence(slot, running("a", Member.Role.REPLICA, true)), slot));
        assertTrue(HeartbeatFactory.unsteady(evidence(Optional.empty(), leads), slot));
        assertFalse(HeartbeatFactory.unsteady(evidence(slot, leads), slot));
        assertFalse(HeartbeatFactory.unsteady(evidence(Optional.empty(), leads), Optional.empty()));
    }

    private static Follow turning(Member... members) {
        return assertInstanceOf(
                Follow.class,
                following(Optional.of(SLOT), members)
                        .holder(SURABAYA, 2)
                        .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.PRIMARY, 1000))
                        .decision());
    }

    private static void holds(Given given) {
        assertEquals(
                Reason.FOLLOWING, assertInstanceOf(Hold.class, given.decision()).reason());
    }

    private static Given following(Optional<String> configured, Member... members) {
        return Given.in(BANDUNG).slot(SLOT).observation(evidence(configured, members));
    }

    private static Observation evidence(Optional<String> configured, Member... members) {
        var settings = Given.settings(Optional.of(JAKARTA));
        var following = new Observation.Following(Optional.of(Given.upstream(JAKARTA)), configured);
        return new Observation.Observed(
                Given.NOW,
                List.of(members),
                Optional.of(new Observation.Settings(
                        settings.timing(),
                        false,
                        false,
                        Optional.of(following),
                        Duration.ZERO,
                        settings.oldestVersion())),
                Duration.ZERO);
    }

    private static Member running(String name, Member.Role role, boolean promotable) {
        return new Member.Running(
                name,
                "10.0.0.1",
                role,
                1,
                new Lsn(1000),
                true,
                Optional.of(Given.SYSTEM),
                Optional.empty(),
                promotable,
                Followers.UNKNOWN);
    }
}
