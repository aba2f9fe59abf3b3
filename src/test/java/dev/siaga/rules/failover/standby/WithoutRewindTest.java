package dev.siaga.rules.failover.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.adapter.patroni.PatroniTraits;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Bandung holds epoch 2. The engine neither rewinds, nor starts a fenced primary again. */
class WithoutRewindTest {
    private static final FailoverDecision WAIT = new FailoverDecision.Hold(Reason.AWAITING_LOCAL_MEMBERS, "why");

    @Test
    void a_fenced_primary_is_made_a_standby_of_nowhere() {
        var decision = FencedPrimary.insteadOf(oldPrimary(-60).snapshot(), WAIT);

        assertInstanceOf(FailoverDecision.StopReceiving.class, decision);
    }

    @Test
    void not_while_its_permit_runs_and_not_with_an_engine_that_starts_it_itself() {
        assertEquals(WAIT, FencedPrimary.insteadOf(oldPrimary(5).snapshot(), WAIT));
        assertEquals(
                WAIT,
                FencedPrimary.insteadOf(
                        oldPrimary(-60).runBy(PatroniTraits.TRAITS).snapshot(), WAIT));
    }

    @Test
    void a_diverged_standby_leader_has_the_whole_city_cloned() {
        Snapshot s = standby(diverged("a", Member.Role.STANDBY_LEADER), diverged("b", Member.Role.REPLICA));

        assertInstanceOf(
                FailoverDecision.Reclone.class,
                DivergedMember.ofCity(s, holder(s)).orElseThrow());
        assertEquals(Optional.empty(), DivergedMember.ofReplica(s), "no leader works to clone it from");
    }

    @Test
    void a_diverged_replica_is_cloned_alone() {
        Snapshot s = standby(
                Given.standbyOf(Given.BANDUNG)
                        .running(Member.Role.STANDBY_LEADER)
                        .orElseThrow(),
                diverged("z", Member.Role.REPLICA));

        assertEquals(Optional.empty(), DivergedMember.ofCity(s, holder(s)));
        assertEquals(
                "z",
                assertInstanceOf(
                                FailoverDecision.Reinitialize.class,
                                DivergedMember.ofReplica(s).orElseThrow())
                        .member());
    }

    private static Given oldPrimary(int permitEndsIn) {
        return jakarta()
                .permit(new Permit.Primary(1, Given.NOW.plusSeconds(permitEndsIn)))
                .observation(Given.down(Duration.ofSeconds(30)));
    }

    private static Snapshot standby(Member... members) {
        return jakarta()
                .observation(new Observation.Observed(
                        Given.NOW,
                        List.of(members),
                        Optional.of(Given.settings(Optional.of(Given.BANDUNG))),
                        Duration.ZERO))
                .snapshot();
    }

    private static Given jakarta() {
        return Given.in(Given.JAKARTA).runBy(CloudNativePgTraits.TRAITS).holder(Given.BANDUNG, 2);
    }

    private static Member diverged(String name, Member.Role role) {
        return new Member.Stopped(name, Member.State.DIVERGED, "diverged", Optional.of(role), false);
    }

    private static Quorum.Holder holder(Snapshot s) {
        return ((Quorum.Reachable) s.quorum()).holder().orElseThrow();
    }
}
