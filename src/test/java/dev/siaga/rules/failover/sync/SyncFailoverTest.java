package dev.siaga.rules.failover.sync;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.SynchronousGiven.PROVED;
import static dev.siaga.rules.failover.SynchronousGiven.SUSPECTED;
import static dev.siaga.rules.failover.SynchronousGiven.decision;
import static dev.siaga.rules.failover.SynchronousGiven.lost;
import static dev.siaga.rules.failover.SynchronousGiven.record;
import static dev.siaga.rules.failover.SynchronousGiven.stoppedReceiving;
import static dev.siaga.rules.failover.SynchronousGiven.unfit;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSyncStandbys;
import dev.siaga.rules.failover.model.FailoverDecision.ReportFinalLsn;
import dev.siaga.rules.failover.model.FailoverDecision.StopReceiving;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.failover.report.HeartbeatFactory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SyncFailoverTest {
    private static final Optional<String> DEAF = Optional.of("bandung-0");

    private static Given silentFor(SyncStandbySet syncStandbys, long seconds) {
        return Given.in(BANDUNG).record(record(syncStandbys)).renewalSeen(Duration.ofSeconds(seconds));
    }

    @Test
    void who_cant_reach_the_primary_stops_receiving_and_then_suspects_it() {
        assertEquals(
                Reason.FOLLOWING,
                decision(silentFor(PROVED, 3), lost(Optional.empty())).reason());
        assertInstanceOf(StopReceiving.class, decision(silentFor(PROVED, 4), lost(Optional.empty())));
        assertEquals(
                Reason.HOLDER_SUSPECTED,
                decision(silentFor(PROVED, 5), lost(DEAF)).reason());

        var written = assertInstanceOf(RecordSyncStandbys.class, decision(silentFor(PROVED, 6), lost(DEAF)));
        assertEquals(SUSPECTED, written.syncStandbys());
        assertInstanceOf(ReportFinalLsn.class, decision(silentFor(SUSPECTED, 0), lost(DEAF)));
    }

    /** The quorum may have lost its leader together with the primary. */
    @Test
    void a_city_that_is_just_back_in_touch_with_the_quorum_does_not_turn_back_to_a_primary_it_cant_reach() {
        assertEquals(
                Reason.HOLDER_SUSPECTED,
                decision(silentFor(PROVED, 5).catchingUp(), lost(DEAF)).reason());
        assertEquals(
                Reason.FOLLOWING,
                decision(silentFor(PROVED, 5).catchingUp(), Streams.UNKNOWN).reason());

        Given begun = silentFor(PROVED, 5).observation(SynchronousGiven.receivingNothing());
        assertInstanceOf(StopReceiving.class, decision(begun.catchingUp(), lost(Optional.empty())));
        assertInstanceOf(FailoverDecision.Follow.class, decision(begun.catchingUp(), Streams.UNKNOWN));
    }

    /** What this city said may be all that another one needs to win, and its transaction may be on its way. */
    @Test
    void who_has_said_what_it_has_doesnt_turn_back_before_the_holder_has_taken_the_suspicion_back() {
        Observation nowhere = SynchronousGiven.receivingNothing();

        assertEquals(
                Reason.HOLDER_SUSPECTED,
                decision(silentFor(SUSPECTED, 0).observation(nowhere).catchingUp(), Streams.UNKNOWN)
                        .reason());
        assertInstanceOf(
                FailoverDecision.Follow.class,
                decision(silentFor(SUSPECTED.heard(), 0).observation(nowhere).catchingUp(), Streams.UNKNOWN));
    }

    /** As while its operator is upgraded. */
    @Test
    void a_primary_that_is_still_reached_is_left_alone() {
        assertEquals(
                Reason.FOLLOWING,
                decision(silentFor(PROVED, 60), Streams.UNKNOWN).reason());
        assertEquals(
                Reason.FOLLOWING,
                decision(silentFor(SUSPECTED, 60), Streams.UNKNOWN).reason());
    }

    /** A look from before may lack its last writes. */
    @Test
    void nobody_has_to_stop_receiving_from_a_primary_that_says_it_has_stopped() {
        assertInstanceOf(RecordSyncStandbys.class, decision(stopped(PROVED, 1), Streams.UNKNOWN));
        assertInstanceOf(ReportFinalLsn.class, decision(stopped(SUSPECTED, 1), Streams.UNKNOWN));
        assertEquals(
                Reason.HOLDER_SUSPECTED,
                assertInstanceOf(Hold.class, decision(stopped(SUSPECTED, 0), Streams.UNKNOWN))
                        .reason());

        Snapshot here = SynchronousGiven.snapshot(stopped(SUSPECTED, 1), Streams.UNKNOWN, Estate.Commits.WAIT);
        WalReceiverStopped said = HeartbeatFactory.receiverStopped(
                        here, Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000))
                .orElseThrow();
        assertTrue(said.answers(record(SUSPECTED)));
    }

    private static Given stopped(SyncStandbySet syncStandbys, long seconds) {
        return silentFor(syncStandbys, seconds)
                .vacantFor(Duration.ofSeconds(seconds))
                .heartbeat(Given.fenced(Given.JAKARTA, 1));
    }

    @Test
    void of_all_that_receive_nothing_more_the_furthest_takes_over_without_waiting_for_the_fence() {
        Given here = silentFor(SUSPECTED, 0)
                .heartbeat(stoppedReceiving(BANDUNG, 1200))
                .heartbeat(stoppedReceiving(SURABAYA, 1100));
        assertEquals(
                Reason.HOLDER_SEALED,
                assertInstanceOf(AcquireEpoch.class, decision(here, lost(DEAF))).reason());

        Given behind = silentFor(SUSPECTED, 0)
                .heartbeat(stoppedReceiving(BANDUNG, 1100))
                .heartbeat(stoppedReceiving(SURABAYA, 1200));
        assertEquals(Reason.YIELDING, decision(behind, lost(DEAF)).reason());
    }

    @Test
    void a_city_that_has_not_reached_the_recovery_point_waits_for_the_fence_and_then_for_a_human() {
        Given given = silentFor(SUSPECTED, 0)
                .heartbeat(stoppedReceiving(BANDUNG, 800))
                .heartbeat(stoppedReceiving(SURABAYA, 700));

        assertEquals(Reason.HOLDER_SUSPECTED, decision(given, lost(DEAF)).reason());
        assertEquals(
                Reason.RECOVERY_POINT_EXCEEDED,
                decision(given.holderGone(Duration.ofMinutes(1)), lost(DEAF)).reason());
    }

    @Test
    void with_always_wait_the_furthest_takes_over_only_after_the_fence() {
        Given given = silentFor(SUSPECTED, 0)
                .alwaysWaitingForFence()
                .heartbeat(stoppedReceiving(BANDUNG, 1200))
                .heartbeat(stoppedReceiving(SURABAYA, 1100));

        assertEquals(Reason.HOLDER_SUSPECTED, decision(given, lost(DEAF)).reason());
        assertEquals(
                Reason.AWAITING_FENCE,
                decision(given.holderGone(Duration.ofSeconds(1)), lost(DEAF)).reason());
        assertInstanceOf(AcquireEpoch.class, decision(given.holderGone(Given.GRACE), lost(DEAF)));
    }

    @Test
    void a_city_that_may_not_be_promoted_holds_the_others_up_only_if_it_may_have_an_acknowledged_write_alone() {
        Given given = silentFor(SUSPECTED, 0)
                .heartbeat(stoppedReceiving(BANDUNG, 1200))
                .heartbeat(stoppedReceiving(SURABAYA, 1100));
        assertInstanceOf(AcquireEpoch.class, decision(given.heartbeat(unfit(Given.JAKARTA, 1300)), lost(DEAF)));
        assertEquals(
                Reason.NO_CANDIDATE,
                decision(given.heartbeat(unfit(SURABAYA, 1300)), lost(DEAF)).reason());
    }

    @Test
    void one_alone_waits_for_the_fence_and_then_for_what_the_other_may_have() {
        Given alone = silentFor(SUSPECTED, 0)
                .heartbeat(stoppedReceiving(BANDUNG, 1200))
                .without(SURABAYA);
        assertEquals(Reason.HOLDER_SUSPECTED, decision(alone, lost(DEAF)).reason());
        assertEquals(
                Reason.AWAITING_FENCE,
                decision(alone.holderGone(Duration.ofSeconds(5)), lost(DEAF)).reason());

        Given stopped = alone.holderGone(Duration.ofMinutes(1));
        assertEquals(
                Reason.RECOVERY_POINT_EXCEEDED, decision(stopped, lost(DEAF)).reason());
        assertEquals(
                Reason.HOLDER_LOST,
                assertInstanceOf(AcquireEpoch.class, decision(stopped.promotingOnBreach(), lost(DEAF)))
                        .reason());
    }

    /** Another member leads Bandung, and the one that received is gone, with what it may have had alone. */
    @Test
    void a_city_doesnt_speak_for_a_member_whose_log_it_lacks() {
        Heartbeat other = Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1200)
                .receiving(
                        Optional.of("bandung-1"),
                        Optional.of(new WalReceiverStopped(1, 1, Set.of("bandung-1"), false)));
        Given given = silentFor(SUSPECTED, 0).heartbeat(other).heartbeat(stoppedReceiving(SURABAYA, 1100));

        assertEquals(Reason.HOLDER_SUSPECTED, decision(given, lost(DEAF)).reason());
    }

    @Test
    void an_answer_to_an_earlier_suspicion_doesnt_count() {
        Given given = silentFor(SUSPECTED.heard().suspect(), 0)
                .heartbeat(stoppedReceiving(BANDUNG, 1200))
                .heartbeat(stoppedReceiving(SURABAYA, 1100));

        assertInstanceOf(ReportFinalLsn.class, decision(given, lost(DEAF)));
    }

    /** Bandung was primary before, and hasn't turned to Jakarta yet: it has nothing from there, and can't tell who has. */
    @Test
    void an_old_primarys_city_doesnt_go_on_without_what_another_one_may_have_received() {
        Given given = silentFor(SUSPECTED, 60)
                .holderGone(Duration.ofMinutes(1))
                .permit(new Permit.Primary(0, Given.NOW.minusSeconds(120)))
                .observation(Given.readOnly());

        assertEquals(
                Reason.RECOVERY_POINT_EXCEEDED,
                decision(given, lost(Optional.empty())).reason());
        assertInstanceOf(AcquireEpoch.class, decision(given.promotingOnBreach(), lost(Optional.empty())));
    }

    /** Its log may be the longest, of writes that nobody acknowledged. The others are about to say what they have. */
    @Test
    void once_the_holder_says_it_has_stopped_that_city_looks_and_speaks_like_every_other() {
        for (Given given : List.of(stopped(SUSPECTED, 0), stopped(SUSPECTED, 0).promotingOnBreach())) {
            given.heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.READ_ONLY, 1200))
                    .permit(new Permit.Primary(0, Given.NOW.minusSeconds(120)))
                    .observation(Given.readOnly());

            assertEquals(
                    new Hold(
                            Reason.HOLDER_SUSPECTED,
                            "jakarta is suspected: it has stopped: checking which WAL has arrived from it"),
                    decision(given, Streams.UNKNOWN));
            assertInstanceOf(ReportFinalLsn.class, decision(given.vacantFor(Duration.ofSeconds(1)), Streams.UNKNOWN));
        }
    }

    /** Jakarta won, hasn't written yet, and somebody deletes its permit: once its time is up it says what it has, like every other city. */
    @Test
    void a_last_holder_whose_permit_was_deleted_speaks_once_it_has_certainly_stopped() {
        Given given = Given.in(Given.JAKARTA)
                .record(record(SUSPECTED))
                .permit(new Permit.Standby(0).deleted())
                .observation(SynchronousGiven.receivingNothing());

        assertEquals(
                Reason.FENCING,
                decision(given.vacantFor(Given.GRACE.minusSeconds(1)), Streams.UNKNOWN)
                        .reason());
        assertInstanceOf(ReportFinalLsn.class, decision(given.vacantFor(Given.GRACE), Streams.UNKNOWN));
    }

    /** The theorem, for every way in which commits may have been received and every choice of cities that seal, some of which are out. */
    @ParameterizedTest
    @ValueSource(ints = {3, 5, 7})
    void cities_that_cover_have_each_acknowledged_write_and_leave_too_few_to_acknowledge_another(int cities) {
        List<City> others =
                IntStream.range(1, cities).mapToObj(i -> new City("city" + i)).toList();
        int needed = SyncStandbySet.needed(cities);
        int covering = 0;
        for (List<City> in : subsets(others)) {
            Map<City, Set<String>> members = new HashMap<>();
            others.forEach(city -> members.put(city, in.contains(city) ? Set.of(city.name()) : Set.of()));
            SyncStandbySet syncStandbys = new SyncStandbySet(true, members, 1, true);
            List<List<City>> acknowledged =
                    subsets(in).stream().filter(some -> some.size() == needed).toList();
            for (List<City> sealed : subsets(others)) {
                Map<City, WalReceiverStopped> seals = new HashMap<>();
                sealed.forEach(city -> seals.put(city, new WalReceiverStopped(1, 1, Set.of(city.name()), false)));
                if (syncStandbys.coveredBy(seals, others)) {
                    covering++;
                    long left =
                            in.stream().filter(city -> !sealed.contains(city)).count();
                    assertTrue(left < needed, () -> in + " without " + sealed);
                    assertTrue(
                            acknowledged.stream().allMatch(some -> some.stream().anyMatch(sealed::contains)),
                            () -> in + " by " + sealed);
                }
            }
        }
        assertTrue(covering > 0);
    }

    private static List<List<City>> subsets(List<City> all) {
        return IntStream.range(0, 1 << all.size())
                .<List<City>>mapToObj(bits -> {
                    List<City> some = new ArrayList<>();
                    IntStream.range(0, all.size())
                            .filter(i -> (bits & 1 << i) != 0)
                            .forEach(i -> some.add(all.get(i)));
                    return some;
                })
                .toList();
    }
}
