package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.estate.AgentTracker.MemberPod;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.fencing.AgentFence.Guarded;
import dev.siaga.rules.failover.fencing.AgentFence.Unchecked;
import dev.siaga.rules.failover.fencing.AgentFence.Unguarded;
import dev.siaga.rules.failover.fencing.AgentFence.Unverified;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AgentTrackerTest {
    private static final Timing TIMING = Given.TIMING;
    private static final Permit PERMIT = new Permit.Primary(1, Instant.MAX);
    private static final MemberPod POD = new MemberPod("db-0", "first", true, List.of("patroni:1"));
    private static final List<Member> SILENT = List.of(new Member.Silent("db-0", "no answer"));

    private static final List<Member> STARTING =
            List.of(new Member.Stopped("db-0", Member.State.STARTING, "starting", Optional.empty(), false));

    private final AgentTracker agents = new AgentTracker();

    @BeforeEach
    void verify() {
        agents.polled(List.of(POD), SILENT);
        assertInstanceOf(Unchecked.class, agents.fence(PERMIT, TIMING));
        agents.answered(POD, status(true, TIMING.permit()), true, PERMIT, TIMING);
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_pod_stays_guarded_while_its_agent_is_silent() {
        agents.silent(POD, "no answer");

        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_successor_with_the_same_images_needs_only_a_deadline_and_one_with_others_must_show_its_launcher() {
        var same = new MemberPod("db-0", "second", true, POD.images());
        agents.polled(List.of(same), STARTING);
        assertInstanceOf(Unchecked.class, agents.fence(PERMIT, TIMING));
        agents.silent(same, "no answer");
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
        agents.answered(same, status(false, Duration.ZERO), false, PERMIT, TIMING);
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));

        var other = new MemberPod("db-0", "third", true, List.of("patroni:2"));
        agents.polled(List.of(other), STARTING);
        agents.answered(other, status(false, Duration.ZERO), false, PERMIT, TIMING);
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_member_on_a_dead_node_that_this_operator_never_reached_does_not_break_the_fence() {
        var dead = new MemberPod("db-1", "other", true, POD.images());
        agents.polled(List.of(POD, dead), List.of(SILENT.getFirst(), new Member.Silent("db-1", "no answer")));
        agents.silent(dead, "no answer");

        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_postmaster_without_a_watcher_is_unguarded_and_a_stopped_one_is_not() {
        agents.answered(POD, status(false, Duration.ZERO), false, PERMIT, TIMING);
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));

        agents.answered(POD, status(false, Duration.ZERO), true, PERMIT, TIMING);
        assertInstanceOf(Unguarded.class, agents.fence(PERMIT, TIMING));
        agents.answered(POD, status(false, Duration.ZERO), false, PERMIT, TIMING);
        assertInstanceOf(Unguarded.class, agents.fence(PERMIT, TIMING), "it would start without the launcher again");
    }

    @Test
    void a_deadline_that_may_outlast_the_lease_guards_nothing() {
        agents.answered(POD, status(true, TIMING.lease().plusSeconds(1)), true, PERMIT, TIMING);
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));

        agents.answered(POD, new FenceStatus(true, true, true, Optional.empty()), true, PERMIT, TIMING);
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
    }

    @Test
    void what_was_seen_before_the_adoption_does_not_count_after_it() {
        var none = new Permit.Absent();
        agents.answered(POD, new FenceStatus(true, true, true, Optional.empty()), true, none, TIMING);

        assertEquals(new Guarded(), agents.fence(none, TIMING));
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_pod_without_the_agent_counts_even_while_it_is_down_and_a_vanished_one_until_it_has_stopped() {
        agents.polled(
                List.of(POD, new MemberPod("db-1", "other", false, List.of("patroni:1"))),
                List.of(SILENT.getFirst(), new Member.Gone("db-1")));
        assertInstanceOf(Unguarded.class, agents.fence(PERMIT, TIMING));

        agents.polled(List.of(POD), List.of(SILENT.getFirst(), new Member.Silent(Member.deleted("db-1"), "vanished")));
        assertInstanceOf(Unchecked.class, agents.fence(PERMIT, TIMING));

        agents.polled(List.of(POD), List.of(SILENT.getFirst(), new Member.Gone(Member.deleted("db-1"))));
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));
    }

    private static FenceStatus status(boolean watched, Duration remaining) {
        return new FenceStatus(false, watched, watched, Optional.of(remaining));
    }
}
