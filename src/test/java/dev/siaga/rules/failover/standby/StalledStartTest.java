package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.StartHistory;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Surabaya's Nodes were down for an hour. Meanwhile Bandung won epoch 2 from Jakarta, and Jakarta epoch 3 from Bandung. */
class StalledStartTest {
    private static final Duration RTO = Given.TIMING.recoveryTime();

    @Test
    void the_wait_counts_from_the_first_start_and_not_from_the_last_member_that_ran() {
        assertEquals(
                Reason.AWAITING_LOCAL_MEMBERS, decision(1, RTO.minusSeconds(1)).reason());
    }

    @Test
    void a_city_that_had_turned_to_a_primary_which_is_gone_is_cloned_again() {
        assertEquals(
                Reason.FORKED,
                assertInstanceOf(FailoverDecision.Reclone.class, decision(1, RTO))
                        .reason());
    }

    @Test
    void a_city_that_may_only_be_in_a_long_recovery_is_left_to_a_human() {
        assertEquals(Reason.AWAITING_APPROVAL, decision(2, RTO).reason());
    }

    @Test
    void a_city_that_follows_already_is_left_to_a_human_if_its_leader_is_broken_since_the_failover() {
        assertEquals(Reason.AWAITING_APPROVAL, following(Set.of("a"), RTO));
        assertEquals(Reason.FOLLOWING, following(Set.of(), RTO), "it may be in a long rewind");
        assertEquals(Reason.FOLLOWING, following(Set.of("a"), Duration.ofDays(1)), "it ran well after the failover");
    }

    private static Reason following(Set<String> broken, Duration sinceFailover) {
        var stopped = new Observation.Observed(
                Given.NOW,
                List.of(Reported.stopped("a", "starting", Optional.of(Member.Role.STANDBY_LEADER))),
                Optional.of(Given.settings(Optional.of(JAKARTA))),
                sinceFailover);
        Given given = Given.in(SURABAYA)
                .holder(JAKARTA, 3)
                .heldFor(sinceFailover)
                .permit(new Permit.Standby(3))
                .observation(stopped);
        var starts = new StartHistory(
                Optional.of(Given.NOW.minus(sinceFailover)), List.of(), broken, Set.of(), Optional.empty(), RTO);
        return FailoverDecider.decide(new Altered(given.snapshot()).with(starts).snapshot())
                .reason();
    }

    private static FailoverDecision decision(long permitEpoch, Duration startingFor) {
        EpochRecord last = Given.record(3, JAKARTA);
        TimelineHistory timelines = new TimelineHistory(
                last.timelines().branches(),
                List.of(new TimelineHistory.Win(2, Optional.of(BANDUNG), 1, new Lsn(1000), false, Optional.empty())));
        var starting = new Observation.Observed(
                Given.NOW,
                List.of(Reported.stopped("a", "starting", Optional.of(Member.Role.REPLICA))),
                Optional.of(Given.settings(Optional.of(BANDUNG))),
                Duration.ofHours(1));
        Given given = Given.in(SURABAYA)
                .holder(JAKARTA, 3)
                .record(last.renewed(3, last.position(), last.floor(), last.fenceGrace(), last.lease(), timelines))
                .heldFor(Duration.ofMinutes(30))
                .permit(new Permit.Standby(permitEpoch))
                .observation(starting);
        return given.startingFor(startingFor).decision();
    }
}
