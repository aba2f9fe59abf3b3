package dev.siaga.rules.failover.sync;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.SynchronousGiven.SUSPECTED;
import static dev.siaga.rules.failover.SynchronousGiven.record;
import static dev.siaga.rules.failover.SynchronousGiven.stoppedReceiving;
import static dev.siaga.rules.failover.SynchronousGiven.unfit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Members;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.ReportFinalLsn;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.StartHistory;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.failover.report.HeartbeatFactory;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Jakarta has given primacy back. Its primary was member-0, and member-1 has more than the other cities. */
class AbstentionTest {
    private static final StartHistory PRIMARY_FAILED = failed("member-0");

    @Test
    void a_city_whose_primary_does_not_start_takes_back_what_it_said_and_yields() {
        Snapshot said = snapshot(stopped().heartbeat(stoppedReceiving(JAKARTA, 1200)), PRIMARY_FAILED);
        assertInstanceOf(ReportFinalLsn.class, FailoverDecider.decide(said));
        assertEquals(Optional.empty(), says(said));

        assertEquals(
                new Hold(
                        Reason.YIELDING,
                        "member-0 has a broken database, and the cause may stop this city's other members too: another city takes over"),
                FailoverDecider.decide(snapshot(stopped(), PRIMARY_FAILED)));
    }

    @Test
    void one_whose_primary_is_only_away_goes_on_with_another_member() {
        assertGoesOn(stopped(), StartHistory.UNKNOWN);
        assertGoesOn(stopped(), failed("member-2"));
    }

    @Test
    void it_speaks_while_a_silent_city_may_have_an_acknowledged_write_alone() {
        assertTrue(says(snapshot(stopped().without(SURABAYA), PRIMARY_FAILED)).isPresent());
    }

    @Test
    void it_goes_on_if_the_other_city_with_most_may_not_be_promoted() {
        assertGoesOn(stopped().heartbeat(unfit(SURABAYA, 1150)), PRIMARY_FAILED);
    }

    @Test
    void it_speaks_in_a_pause_and_a_dry_run_where_no_other_city_would_take_over() {
        assertGoesOn(stopped().paused(), PRIMARY_FAILED);
        assertTrue(says(snapshot(stopped().dryRun(), PRIMARY_FAILED)).isPresent());
    }

    @Test
    void one_that_could_not_promote_its_database_lets_the_others_speak_for_a_lease() {
        Heartbeat whole = Given.fenced(JAKARTA, 1)
                .receiving(
                        Optional.of("member-0"), Optional.of(new WalReceiverStopped(1, 1, Set.of("member-0"), true)));
        Given first = stopped()
                .heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000))
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000));
        assertInstanceOf(AcquireEpoch.class, decision(first.heartbeat(whole)));

        Given balked = first.heartbeat(Given.failedAsPrimary(whole));
        assertEquals(Reason.HOLDER_SUSPECTED, decision(balked).reason());
        assertInstanceOf(AcquireEpoch.class, decision(balked.vacantFor(Given.TIMING.lease())));
        assertEquals(
                Reason.YIELDING,
                decision(balked.heartbeat(stoppedReceiving(BANDUNG, 1000))).reason());
    }

    @Test
    void one_that_could_not_be_primary_yields_though_it_has_most_if_the_others_have_every_acknowledged_write() {
        Given balked = stopped().heartbeat(Given.failedAsPrimary(stoppedReceiving(JAKARTA, 1200)));

        assertInstanceOf(ReportFinalLsn.class, decision(balked));
        assertEquals(Optional.empty(), says(snapshot(balked, StartHistory.UNKNOWN)));
        assertTrue(
                says(snapshot(balked.without(SURABAYA), StartHistory.UNKNOWN)).isPresent());
    }

    private static FailoverDecision decision(Given given) {
        return FailoverDecider.decide(snapshot(given, StartHistory.UNKNOWN));
    }

    private static void assertGoesOn(Given given, StartHistory starts) {
        Snapshot s = snapshot(given.heartbeat(stoppedReceiving(JAKARTA, 1200)), starts);
        assertTrue(says(s).isPresent());
        assertInstanceOf(AcquireEpoch.class, FailoverDecider.decide(s));
    }

    private static Given stopped() {
        return Given.in(JAKARTA)
                .record(record(SUSPECTED))
                .vacantFor(Duration.ofSeconds(1))
                .permit(new Permit.Primary(1, Given.NOW.minusSeconds(5), true, Optional.of("member-0")))
                .observation(withoutPrimary())
                .heartbeat(Given.fenced(JAKARTA, 1))
                .heartbeat(stoppedReceiving(BANDUNG, 1100))
                .heartbeat(stoppedReceiving(SURABAYA, 1000));
    }

    private static Observation withoutPrimary() {
        Member primary = Reported.stopped("member-0", "stopped", Optional.of(Member.Role.REPLICA));
        return new Observation.Observed(
                Given.NOW,
                List.of(primary, Members.member("member-1", Member.Role.REPLICA, 1200, true)),
                Given.readOnly().settings(),
                Duration.ofSeconds(10));
    }

    private static StartHistory failed(String member) {
        return new StartHistory(Optional.empty(), List.of(), Set.of(member), Set.of(), Optional.empty(), Duration.ZERO);
    }

    private static Snapshot snapshot(Given given, StartHistory starts) {
        return new Altered(SynchronousGiven.snapshot(given, Streams.UNKNOWN, Estate.Commits.WAIT))
                .with(starts)
                .snapshot();
    }

    private static Optional<WalReceiverStopped> says(Snapshot s) {
        return HeartbeatFactory.says(s, Given.fenced(JAKARTA, 1), Optional.empty());
    }
}
