package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Member.Role;
import dev.siaga.rules.failover.model.Member.State;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.WaitOrder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** With CloudNativePG, the permit names the instance a. Every city has reported the position 1000. */
class LocalSuccessorTest {
    @Test
    void the_chosen_instance_is_compared_at_once_when_it_has_all() {
        var decision = decide(1, State.STARTING, other(Role.STANDBY_LEADER, 1000, false));

        assertEquals(
                Reason.DATABASE_DOWN,
                assertInstanceOf(FailoverDecision.StepDown.class, decision).reason());
    }

    @Test
    void the_switchover_is_left_alone_while_the_old_primary_still_sends() {
        assertFalse(callsBack(decide(5, State.STOPPING, other(Role.STANDBY_LEADER, 999, false))));
        assertFalse(callsBack(decide(5, State.STARTING, other(Role.STANDBY_LEADER, 1000, true))));
    }

    @Test
    void the_old_primary_is_called_back_when_the_chosen_instance_lacks_wal() {
        assertTrue(callsBack(decide(1, State.STARTING, other(Role.STANDBY_LEADER, 999, false))));
    }

    @Test
    void a_restart_starts_no_election_and_a_choice_that_does_not_come_is_ended() {
        assertFalse(callsBack(decide(1, State.STOPPED, other(Role.REPLICA, 1000, false))));
        assertTrue(callsBack(decide(4, State.STOPPED, other(Role.REPLICA, 1000, false))));
    }

    private static boolean callsBack(FailoverDecision decision) {
        return assertInstanceOf(FailoverDecision.Hold.class, decision).orders().contains(WaitOrder.RELEASE_LEADER_LOCK);
    }

    private static FailoverDecision decide(int downSeconds, State old, Member other) {
        var waiting = new SyncStandbySet(
                true, Map.of(JAKARTA, Set.of("a"), BANDUNG, Set.of("c"), SURABAYA, Set.of("d")), 0, false);
        var settings = Given.settings(Optional.empty());
        return Given.in(JAKARTA)
                .runBy(CloudNativePgTraits.TRAITS)
                .record(Given.record(1, JAKARTA).received(waiting))
                .permit(new Permit.Primary(1, Given.NOW.plusSeconds(5), false, Optional.of("a")))
                .observation(new Observation.Observed(
                        Given.NOW,
                        List.of(new Member.Stopped("a", old, "down", Optional.of(Role.PRIMARY), false), other),
                        Optional.of(settings),
                        Duration.ofSeconds(downSeconds)))
                .decision();
    }

    private static Member other(Role role, long position, boolean streaming) {
        return new Member.Running(
                "b",
                "10.0.0.2",
                role,
                1,
                new Lsn(position),
                streaming,
                Optional.of(Given.SYSTEM),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
    }
}
