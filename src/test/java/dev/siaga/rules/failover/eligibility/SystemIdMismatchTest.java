package dev.siaga.rules.failover.eligibility;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.GRACE;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.SYSTEM;
import static dev.siaga.rules.failover.model.Heartbeat.Role.PRIMARY;
import static dev.siaga.rules.failover.model.Heartbeat.Role.STANDBY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Reinstalled;
import dev.siaga.rules.failover.Returning;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.BlockedOnHuman;
import dev.siaga.rules.failover.report.HeartbeatFactory;
import dev.siaga.rules.failover.report.NextPrimary;
import dev.siaga.rules.failover.report.Readers;
import dev.siaga.rules.failover.report.Writers;
import dev.siaga.rules.failover.standby.DiscardGate;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The estate's log ends at 1000, and ended at 900 a recovery point ago. */
class SystemIdMismatchTest {
    private static final String OTHER = "7400000000000000002";
    private static final long EMPTY = 50;
    private static final long UPGRADED = 1100;

    @Test
    void a_holder_with_an_empty_database_gives_up_at_once_also_without_a_successor() {
        assertDecides("StepDown OtherDatabase", reinstalled(JAKARTA));
        assertDecides(
                "StepDown OtherDatabase", reinstalled(JAKARTA).without(BANDUNG).without(SURABAYA));
    }

    @Test
    void it_gives_up_while_patroni_still_makes_that_database() {
        var making = Reported.stopped("member-0", "initializing new cluster", Optional.empty());

        assertDecides("StepDown OtherDatabase", Given.in(JAKARTA).observation(unconfigured(making)));
    }

    @ParameterizedTest
    @CsvSource({
        OTHER + ", 899, StepDown, false",
        OTHER + ", 900, Serve, true",
        SYSTEM + ", 50, Serve, true",
        ", 50, Serve, false"
    })
    void an_upgraded_or_restored_database_stays_primary(String system, long at, String action, boolean recorded) {
        var primary = member(Member.Role.PRIMARY, system, at);

        assertEquals(
                action,
                Given.in(JAKARTA).observation(leading(primary)).decision().action());
        assertEquals(
                recorded, SystemIdMismatch.counts(Given.record(1, JAKARTA), Optional.ofNullable(system), new Lsn(at)));
    }

    @ParameterizedTest
    @CsvSource({OTHER + ", 900, " + OTHER, OTHER + ", 899, " + SYSTEM, ", 1100, " + SYSTEM})
    void only_an_upgraded_database_becomes_the_estates(String system, long at, String recorded) {
        assertEquals(
                recorded,
                SystemIdMismatch.afterUpgrade(Given.record(1, JAKARTA), member(Member.Role.PRIMARY, system, at))
                        .systemIdentifier());
    }

    @Test
    void after_an_upgrade_its_clones_may_take_over_and_the_old_database_may_not() {
        EpochRecord last =
                SystemIdMismatch.afterUpgrade(Given.record(3, JAKARTA), member(Member.Role.PRIMARY, OTHER, UPGRADED));
        Heartbeat cloned = Returning.at(1, 3, other(SURABAYA, STANDBY, UPGRADED));
        Heartbeat old = Returning.at(3, 3, Given.heartbeat(BANDUNG, STANDBY, 1000));

        assertEquals(
                List.of(cloned),
                CandidateRanking.rank(Given.in(JAKARTA).snapshot().estate(), last, List.of(old, cloned)));
        assertEquals(Optional.of("runs another database than the estate's"), CandidateRanking.stranger(last, old));
    }

    /** One volume and Patroni's notes were lost, and the empty member was first. */
    @ParameterizedTest
    @CsvSource({OTHER + ", StepDown", ", Serve"})
    void a_replica_with_the_estates_database_does_not_speak_for_an_empty_primary(String system, String action) {
        var members = List.<Member>of(member(Member.Role.PRIMARY, system, EMPTY), Returning.running(1, 1000));
        var seen = new Observation.Observed(NOW, members, Given.primary().settings(), Duration.ZERO);

        Heartbeat told =
                HeartbeatFactory.of(JAKARTA, Given.TIMING, new Permit.Absent(), seen, NOW, 1, Optional.empty());

        assertFalse(SystemIdMismatch.counts(Given.record(1, JAKARTA), told));
        assertEquals(action, Given.in(JAKARTA).observation(seen).decision().action());
    }

    @Test
    void no_city_leads_its_writers_there() {
        for (City city : Given.CITIES) {
            Snapshot seen = reinstalled(city).snapshot();
            assertEquals(Optional.of(JAKARTA), Writers.doubted(seen), city.name());
            assertEquals(SiagaLevel.SIAGA_1, AlertLevel.of(seen).level());
            assertFalse(Writers.refused(Given.in(city).snapshot()));
        }
    }

    @Test
    void nor_while_patroni_does_not_tell_yet_which_database_it_is() {
        Given making = Given.in(JAKARTA).observation(leading(member(Member.Role.PRIMARY, null, EMPTY)));

        assertEquals(Optional.of(JAKARTA), Writers.doubted(making.snapshot()));
    }

    @Test
    void nor_while_it_is_promoted_after_a_restart() {
        Snapshot seen = Given.in(JAKARTA)
                .observation(leading(member(Member.Role.PROMOTING, OTHER, EMPTY)))
                .snapshot();

        assertEquals(Optional.empty(), NextPrimary.here(seen));
        assertEquals(Optional.of(JAKARTA), Writers.doubted(seen));
    }

    @Test
    void it_is_stopped_in_a_pause_too_and_only_a_dry_run_leaves_it_without_writers() {
        assertDecides("StepDown OtherDatabase", reinstalled(JAKARTA).paused());
        assertDecides("Hold DryRun", reinstalled(JAKARTA).dryRun());
        assertEquals(
                Optional.of(JAKARTA),
                Writers.doubted(reinstalled(BANDUNG).paused().snapshot()));
    }

    @Test
    void under_another_holder_it_is_made_read_only_follows_nobody_and_tells_no_loss() {
        var follow = (FailoverDecision.Follow) replaced().decision();

        assertEquals(Estate.Upstream.NOWHERE, follow.upstream());
        assertEquals(Optional.empty(), follow.divergence());
    }

    @Test
    void then_it_waits_for_a_human_and_so_does_one_that_patroni_has_no_configuration_for() {
        var member = member(Member.Role.REPLICA, OTHER, EMPTY);
        var standby = new Observation.Observed(
                NOW, List.of(member), SynchronousGiven.receivingNothing().settings(), Duration.ZERO);

        for (Observation seen : List.of(standby, unconfigured(member))) {
            Given given = replaced().observation(seen);
            assertDecides("Hold OtherDatabase", given);
            assertEquals(BlockedOnHuman.NOTHING, BlockedOnHuman.of(given.snapshot(), given.decision()));
        }
    }

    @Test
    void it_never_says_that_it_has_all_that_its_city_had_acknowledged() {
        Given stopped = reinstalled(JAKARTA)
                .vacantFor(GRACE)
                .record(SynchronousGiven.record(SynchronousGiven.SUSPECTED))
                .permit(new Permit.Primary(1, NOW.minusSeconds(60), true))
                .without(SURABAYA);
        Heartbeat fenced = Given.fenced(JAKARTA, 1);

        stopped.observation(leading(member(Member.Role.REPLICA, SYSTEM, 1000)));
        assertTrue(HeartbeatFactory.says(stopped.snapshot(), fenced, Optional.empty())
                .isPresent());
        stopped.observation(leading(member(Member.Role.REPLICA, OTHER, EMPTY)));
        assertEquals(Optional.empty(), HeartbeatFactory.says(stopped.snapshot(), fenced, Optional.empty()));
    }

    @Test
    void no_data_is_deleted_for_being_kept_in_another_database() {
        assertTrue(mayGo(Given.in(BANDUNG)) && mayGo(Given.in(JAKARTA)));

        assertFalse(mayGo(Given.in(BANDUNG).heartbeat(other(JAKARTA, PRIMARY, UPGRADED))));
        assertFalse(mayGo(
                Given.in(JAKARTA).heartbeat(other(BANDUNG, STANDBY, EMPTY)).without(SURABAYA)));
    }

    @Test
    void no_reader_is_sent_to_one_however_long_its_log_is() {
        Snapshot seen =
                Given.in(BANDUNG).heartbeat(other(SURABAYA, STANDBY, UPGRADED)).snapshot();

        assertFalse(Readers.of(seen, SURABAYA));
        assertTrue(Readers.of(seen, BANDUNG));
    }

    @Test
    void readers_do_not_stay_with_a_member_that_came_back_empty() {
        assertEquals(List.of(), Readers.running(reinstalled(JAKARTA).snapshot()));
    }

    @Test
    void the_last_holder_does_not_go_on_with_an_empty_database_after_the_quorum_lost_its_data() {
        assertDecides("Hold QuorumWiped", reinstalled(JAKARTA).wiped());
    }

    @Test
    void an_empty_database_is_not_adopted_while_only_others_have_the_estates() {
        for (City city : Given.CITIES) {
            Given given = streamless(letGo(reinstalled(city)));

            assertDecides("Hold OtherDatabase", given);
            assertHumanIsCalled(given);
        }
    }

    @Test
    void nor_is_one_whose_beacon_was_written_while_patroni_made_it() {
        var making = new Heartbeat(
                JAKARTA, PRIMARY, 2, 1, Optional.empty(), 1, new Lsn(EMPTY), 0, GRACE, 0, 1, Optional.empty());

        assertDecides("Hold OtherDatabase", letGo(reinstalled(JAKARTA)).heartbeat(making));
    }

    @Test
    void a_new_database_is_adopted_once_another_city_has_it_or_if_it_goes_on_with_the_log() {
        assertDecides("Contend Adopted", letGo(reinstalled(JAKARTA)).heartbeat(other(BANDUNG, STANDBY, EMPTY)));
        assertDecides("Contend Adopted", letGo(Given.in(JAKARTA)).heartbeat(other(JAKARTA, PRIMARY, UPGRADED)));
    }

    @Test
    void a_human_is_called_if_nothing_streams_from_a_primary_that_was_let_go() {
        Given letGo = letGo(Given.in(BANDUNG)).without(JAKARTA);
        assertEquals(BlockedOnHuman.LOST_FENCE, BlockedOnHuman.of(letGo.snapshot(), letGo.decision()));
        assertEquals(SiagaLevel.SIAGA_2, AlertLevel.of(letGo.snapshot()).level());

        assertDecides("Hold AdoptionAwaitsCities", streamless(letGo));
        assertHumanIsCalled(letGo);
    }

    private static void assertHumanIsCalled(Given given) {
        assertEquals(BlockedOnHuman.WRITES, BlockedOnHuman.of(given.snapshot(), given.decision()));
        assertEquals(SiagaLevel.SIAGA_1, AlertLevel.of(given.snapshot()).level());
    }

    private static void assertDecides(String expected, Given given) {
        assertEquals(expected, Reinstalled.decided(given), given.decision().message());
    }

    private static boolean mayGo(Given given) {
        var decision = new FailoverDecision.Reinitialize("member-1", Reason.WAL_REMOVED, "");
        return DiscardGate.apply(given.snapshot(), decision).equals(decision);
    }

    /** Jakarta holds primacy, and runs an empty database. */
    private static Given reinstalled(City seenFrom) {
        Given given = Given.in(seenFrom).heartbeat(other(JAKARTA, PRIMARY, EMPTY));
        return seenFrom.equals(JAKARTA) ? given.observation(leading(member(Member.Role.PRIMARY, OTHER, EMPTY))) : given;
    }

    /** Bandung has taken over from it. */
    private static Given replaced() {
        return reinstalled(JAKARTA)
                .holder(BANDUNG, 2)
                .heartbeat(Given.heartbeat(BANDUNG, PRIMARY, 1000))
                .permit(new Permit.Absent());
    }

    private static Given letGo(Given given) {
        return given.vacantFor(GRACE).record(Given.record(1, JAKARTA).retire());
    }

    private static Given streamless(Given given) {
        for (City city : List.of(BANDUNG, SURABAYA)) {
            given.heartbeat(Given.heartbeat(city, STANDBY, 1000).standing(Heartbeat.Standing.SOUND.unsteady(true)));
        }
        return given;
    }

    private static Heartbeat other(City city, Heartbeat.Role role, long at) {
        return Reinstalled.heartbeat(city, role, OTHER, at);
    }

    private static Member.Running member(Member.Role role, String system, long at) {
        return new Member.Running(
                "member-0",
                "10.0.0.1",
                role,
                1,
                new Lsn(at),
                false,
                Optional.ofNullable(system),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
    }

    private static Observation leading(Member member) {
        return new Observation.Observed(NOW, List.of(member), Given.primary().settings(), Duration.ZERO);
    }

    private static Observation unconfigured(Member member) {
        return new Observation.Observed(NOW, List.of(member), Optional.empty(), Duration.ZERO);
    }
}
