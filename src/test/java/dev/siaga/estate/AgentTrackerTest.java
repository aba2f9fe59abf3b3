package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.agent.FenceStatus;
import dev.siaga.estate.AgentTracker.MemberPod;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.fencing.AgentFence.Guarded;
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
    private static final MemberPod POD = new MemberPod("db-0", "first", true);
    private static final List<Member> SILENT = List.of(new Member.Silent("db-0", "no answer"));

    private final AgentTracker agents = new AgentTracker();

    @BeforeEach
    void verify() {
        agents.polled(List.of(POD), SILENT);
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
        agents.answered(POD, status(true, TIMING.permit()), true, PERMIT, TIMING);
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_pod_stays_guarded_while_its_agent_is_silent_but_its_successor_is_not() {
        agents.silent(POD, "no answer", PERMIT, TIMING);
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));

        agents.polled(List.of(new MemberPod("db-0", "second", true)), SILENT);
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_postmaster_without_a_watcher_is_unguarded_and_a_stopped_one_is_not() {
        agents.answered(POD, status(false, Duration.ZERO), false, PERMIT, TIMING);
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));

        agents.answered(POD, status(false, Duration.ZERO), true, PERMIT, TIMING);
        assertInstanceOf(Unguarded.class, agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_deadline_that_may_outlast_the_lease_guards_nothing() {
        agents.answered(POD, status(true, TIMING.lease().plusSeconds(1)), true, PERMIT, TIMING);
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));

        agents.answered(POD, new FenceStatus("first", true, true, Optional.empty()), true, PERMIT, TIMING);
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
    }

    @Test
    void what_was_seen_before_the_adoption_does_not_count_after_it() {
        var none = new Permit.Absent();
        agents.answered(POD, new FenceStatus("first", true, true, Optional.empty()), true, none, TIMING);

        assertEquals(new Guarded(), agents.fence(none, TIMING));
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));
    }

    @Test
    void a_pod_without_the_agent_counts_even_while_it_is_down_and_a_vanished_one_until_it_has_stopped() {
        agents.polled(
                List.of(POD, new MemberPod("db-1", "other", false)),
                List.of(SILENT.getFirst(), new Member.Gone("db-1")));
        assertInstanceOf(Unguarded.class, agents.fence(PERMIT, TIMING));

        agents.polled(List.of(POD), List.of(SILENT.getFirst(), new Member.Silent(Member.deleted("db-1"), "vanished")));
        assertInstanceOf(Unverified.class, agents.fence(PERMIT, TIMING));

        agents.polled(List.of(POD), List.of(SILENT.getFirst(), new Member.Gone(Member.deleted("db-1"))));
        assertEquals(new Guarded(), agents.fence(PERMIT, TIMING));
    }

    private static FenceStatus status(boolean watched, Duration remaining) {
        return new FenceStatus("first", false, watched, Optional.of(remaining));
    }
}
