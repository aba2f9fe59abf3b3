package dev.siaga.rules.failover.sync;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.SynchronousGiven.SUSPECTED;
import static dev.siaga.rules.failover.SynchronousGiven.decision;
import static dev.siaga.rules.failover.SynchronousGiven.lost;
import static dev.siaga.rules.failover.SynchronousGiven.record;
import static dev.siaga.rules.failover.SynchronousGiven.stoppedReceiving;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.StopReceiving;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Jakarta has stopped, Bandung has said what it has, and Surabaya's operator lives but can't see its database. */
class IncompleteSyncQuorumTest {
    private static final Streams DEAF = lost(Optional.of("bandung-0"));
    private static final Duration HALF_THE_RTO = Duration.ofSeconds(90);
    private static final Duration SOONER = HALF_THE_RTO.minusSeconds(1);

    @Test
    void a_city_that_is_heard_of_has_half_the_rto_to_answer() {
        Hold waiting = new Hold(
                Reason.HOLDER_SUSPECTED, "jakarta has stopped: waiting up to 90 s to learn what data is in surabaya");

        assertEquals(waiting, decision(vacant(SUSPECTED, SOONER), DEAF));
        assertEquals(waiting, decision(vacant(SUSPECTED, SOONER).promotingOnBreach(), DEAF));
    }

    @Test
    void and_no_less_than_a_slow_patroni_needs() {
        EpochRecord last = record(SUSPECTED);
        EpochRecord slow = last.renewed(
                last.timeline(),
                last.position(),
                last.floor(),
                Duration.ofSeconds(100),
                last.lease(),
                last.timelines());

        assertEquals(
                last.lease().plusSeconds(100),
                IncompleteSyncQuorum.timeout(Given.in(BANDUNG).snapshot(), slow));
    }

    @Test
    void after_that_the_policy_decides_as_if_that_city_were_gone() {
        assertEquals(
                wanting("member-0 in jakarta, or surabaya-0 in surabaya"),
                decision(vacant(SUSPECTED, HALF_THE_RTO), DEAF));
        assertInstanceOf(
                AcquireEpoch.class, decision(vacant(SUSPECTED, HALF_THE_RTO).promotingOnBreach(), DEAF));
    }

    @Test
    void where_commits_had_stopped_waiting_the_recovery_point_decides() {
        SyncStandbySet degraded = SyncStandbySet.NONE.suspect();

        assertInstanceOf(AcquireEpoch.class, decision(vacant(degraded, HALF_THE_RTO), DEAF));
        assertEquals(
                Reason.RECOVERY_POINT_EXCEEDED,
                decision(vacant(degraded, HALF_THE_RTO).heartbeat(stoppedReceiving(BANDUNG, 899)), DEAF)
                        .reason());
    }

    @Test
    void a_city_that_cant_stop_receiving_tries_to_take_over_if_it_has_most_and_a_loss_is_permitted() {
        Streams receives = lost(Optional.empty());
        Heartbeat unsealed = Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1200);

        assertInstanceOf(
                StopReceiving.class, decision(vacant(SUSPECTED, HALF_THE_RTO).heartbeat(unsealed), receives));
        assertInstanceOf(
                StopReceiving.class,
                decision(vacant(SUSPECTED, SOONER).heartbeat(unsealed).promotingOnBreach(), receives));
        assertInstanceOf(
                AcquireEpoch.class,
                decision(vacant(SUSPECTED, HALF_THE_RTO).heartbeat(unsealed).promotingOnBreach(), receives));
    }

    @Test
    void no_other_city_helps_if_the_holder_stopped_before_they_had_streamed_from_it() {
        SyncStandbySet young = SUSPECTED.wonBy(JAKARTA, "member-0").suspect();

        assertEquals(wanting("member-0 in jakarta"), decision(vacant(young, HALF_THE_RTO), DEAF));
    }

    @Test
    void a_city_that_has_answered_is_asked_for_the_member_that_it_could_not_speak_for() {
        Given given = vacant(SUSPECTED.with(SURABAYA, Set.of("surabaya-0", "surabaya-1")), SOONER)
                .heartbeat(stoppedReceiving(SURABAYA, 1100));

        assertEquals(wanting("member-0 in jakarta, or surabaya-1 in surabaya"), decision(given, DEAF));
    }

    private static Given vacant(SyncStandbySet syncStandbys, Duration since) {
        return Given.in(BANDUNG)
                .record(record(syncStandbys))
                .holderGone(since)
                .heartbeat(stoppedReceiving(BANDUNG, 1200))
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.UNKNOWN, 0));
    }

    private static Hold wanting(String members) {
        return new Hold(
                Reason.RECOVERY_POINT_EXCEEDED,
                "the cities that have answered may lack an acknowledged commit: bring back %s, or set onRpoBreach to Promote"
                        .formatted(members));
    }
}
