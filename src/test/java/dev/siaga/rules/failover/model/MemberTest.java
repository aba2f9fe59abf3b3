package dev.siaga.rules.failover.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.fencing.Fence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberTest {
    private static final Instant ENDED = Instant.parse("2026-11-21T10:00:00Z");
    /** From the permit's end: a clock that is behind, then the grace. */
    private static final Duration STOPPED = Given.TIMING.margin().plus(Given.GRACE);

    private static final Permit PERMIT = new Permit.Primary(7, ENDED);

    @ParameterizedTest
    @ValueSource(strings = {"stopped", "crashed", "start failed", "creating replica"})
    void a_member_without_a_database_accepts_no_writes(String state) {
        assertTrue(stopped(state, Member.Role.PRIMARY).certainlyReadOnly());
    }

    @Test
    void a_member_that_starts_is_read_only_if_it_starts_as_a_standby() {
        assertTrue(stopped("starting", Member.Role.STANDBY_LEADER).certainlyReadOnly());
        assertTrue(stopped("starting", Member.Role.REPLICA).certainlyReadOnly());
        assertFalse(stopped("starting", Member.Role.PRIMARY).certainlyReadOnly());
        assertFalse(Reported.stopped("a", "starting", Optional.empty()).certainlyReadOnly());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"unknown", "stopping", "stop failed", "restarting", "restart failed", "initializing new cluster"
            })
    void a_member_whose_database_may_run_is_not_certainly_read_only(String state) {
        assertFalse(stopped(state, Member.Role.REPLICA).certainlyReadOnly());
    }

    @ParameterizedTest
    @ValueSource(strings = {"stopping", "restarting", "stop failed"})
    void a_city_waits_the_whole_grace_for_a_standby_whose_database_may_run(String state) {
        List<Member> members = List.of(stopped(state, Member.Role.REPLICA));

        assertFalse(closed(members, STOPPED.minusMillis(1)));
        assertTrue(closed(members, STOPPED));
        assertEquals(List.of(), toExpel(members, STOPPED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"unknown", "stopping", "restarting", "starting"})
    void a_primary_that_has_not_stopped_when_the_grace_is_over_was_frozen_and_is_removed(String state) {
        List<Member> members = List.of(stopped(state, Member.Role.PRIMARY));

        assertFalse(closed(members, STOPPED));
        assertEquals(List.of(), toExpel(members, STOPPED));
        assertEquals(List.of("a"), toExpel(members, STOPPED.plus(Fence.ADMISSION_LAG)));
        assertTrue(closed(members, STOPPED.plus(Fence.POD_DELETION)));
    }

    @Test
    void while_a_primary_runs_its_city_is_not_fenced_however_long_that_lasts() {
        List<Member> members = List.of(running(Member.Role.PRIMARY));

        assertEquals(List.of("PRIMARY"), toExpel(members, STOPPED.plus(Fence.ADMISSION_LAG)));
        assertFalse(closed(members, STOPPED.plus(Fence.POD_DELETION).plusSeconds(600)));
    }

    @Test
    void
            a_member_that_was_told_to_become_primary_opens_without_asking_anybody_so_it_is_removed_as_soon_as_the_permit_has_ended() {
        List<Member> members = List.of(running(Member.Role.PROMOTING), running(Member.Role.REPLICA));
        Duration ended = Given.TIMING.margin().plus(Fence.ADMISSION_LAG);

        assertFalse(members.getFirst().certainlyReadOnly());
        assertTrue(members.getFirst().seenUp());
        assertEquals(List.of(), toExpel(members, ended.minusMillis(1)));
        assertEquals(List.of("PROMOTING"), toExpel(members, ended));
        assertFalse(closed(members, STOPPED.plus(Fence.POD_DELETION).plusSeconds(600)));
        assertTrue(closed(List.of(new Member.Gone("PROMOTING"), members.getLast()), ended));
    }

    @Test
    void its_city_follows_nobody_meanwhile_since_it_may_begin_a_fork_that_cannot_be_told_afterwards() {
        var seen = new Observation.Observed(
                Given.NOW,
                List.of(running(Member.Role.PROMOTING)),
                Optional.of(Given.settings(Optional.empty())),
                Duration.ZERO);
        var decision = Given.in(Given.JAKARTA)
                .holder(Given.BANDUNG, 2)
                .heartbeat(Given.heartbeat(Given.BANDUNG, Heartbeat.Role.PRIMARY, 1200))
                .permit(new Permit.Primary(1, Given.NOW))
                .observation(seen)
                .decision();

        assertEquals(Reason.FENCING, decision.reason());
    }

    @Test
    void
            a_primary_that_was_seen_before_nobody_could_look_any_more_has_stopped_when_the_grace_and_the_time_for_removals_are_over() {
        Observation before = seen(List.of(running(Member.Role.PRIMARY)), Duration.ZERO);
        Duration removed = STOPPED.plus(Fence.POD_DELETION);

        assertFalse(Fence.closed(PERMIT, before, ENDED.plus(removed).minusMillis(1), Given.TIMING));
        assertTrue(Fence.closed(PERMIT, before, ENDED.plus(removed), Given.TIMING));
    }

    private static Member running(Member.Role role) {
        return new Member.Running(
                role.name(),
                "10.0.0.1",
                role,
                1,
                new Lsn(100),
                false,
                Optional.empty(),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
    }

    @Test
    void a_silent_member_is_harmless_if_by_its_node_s_clock_it_was_started_when_the_api_server_knew_of_the_end() {
        Duration known = Given.TIMING.margin().multipliedBy(2).plus(Fence.ADMISSION_LAG);
        List<Member> before =
                List.of(new Member.Silent("a", "timed out", ENDED.plus(known).minusMillis(1)));
        List<Member> after = List.of(new Member.Silent("a", "timed out", ENDED.plus(known)));

        assertFalse(closed(before, STOPPED));
        assertEquals(List.of("a"), toExpel(before, STOPPED));
        assertTrue(closed(after, STOPPED));
        assertEquals(List.of(), toExpel(after, STOPPED));
    }

    private static List<String> toExpel(List<Member> members, Duration since) {
        return Fence.podsToDelete(PERMIT, seen(members, since), ENDED.plus(since), Given.TIMING);
    }

    private static Member stopped(String state, Member.Role role) {
        return Reported.stopped("a", state, Optional.of(role));
    }

    private static boolean closed(List<Member> members, Duration since) {
        return Fence.closed(PERMIT, seen(members, since), ENDED.plus(since), Given.TIMING);
    }

    private static Observation seen(List<Member> members, Duration since) {
        return new Observation.Observed(ENDED.plus(since), members, Optional.empty(), Duration.ZERO);
    }
}
