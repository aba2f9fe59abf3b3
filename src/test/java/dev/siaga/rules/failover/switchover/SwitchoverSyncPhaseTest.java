package dev.siaga.rules.failover.switchover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.SynchronousGiven.decision;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.PatroniTraits;
import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.Members;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Demote;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSyncStandbys;
import dev.siaga.rules.failover.model.FailoverDecision.SetSyncStandbyNames;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jakarta is to hand primacy to Bandung, where bandung-0 leads. */
class SwitchoverSyncPhaseTest {
    private static final String BANDUNGS = "ANY 1 (\"bandung-0\")";
    private static final Set<String> STREAMING = Set.of("bandung-0", "surabaya-0");
    private static final SyncStandbySet IN_BANDUNG =
            new SyncStandbySet(false, Map.of(BANDUNG, Set.of("bandung-0"), SURABAYA, Set.of()), 0, false);

    @Test
    void first_commits_wait_for_the_successor_alone() {
        var first = assertInstanceOf(
                SetSyncStandbyNames.class,
                decision(asked(SyncStandbySet.NONE, Optional.empty()), Streams.UNKNOWN, Estate.Commits.ALONE));

        assertEquals(Optional.of(BANDUNGS), first.names());
    }

    @Test
    void then_it_is_written_down_that_the_successor_has_everything_and_the_primary_is_demoted() {
        Given told = asked(SyncStandbySet.NONE, Optional.of(BANDUNGS));

        assertEquals(
                Reason.SWITCHING,
                assertInstanceOf(Hold.class, decision(told, Streams.UNKNOWN, Estate.Commits.ALONE))
                        .reason());
        var proved = assertInstanceOf(
                RecordSyncStandbys.class, decision(told, counted(1000, Duration.ZERO), Estate.Commits.ALONE));
        assertEquals(IN_BANDUNG, proved.syncStandbys());
        assertInstanceOf(
                Demote.class,
                decision(asked(IN_BANDUNG, Optional.of(BANDUNGS)), counted(1000, Duration.ZERO), Estate.Commits.ALONE));
    }

    @Test
    void the_successor_must_have_come_as_far_as_the_log_went_when_it_was_first_counted() {
        assertInstanceOf(
                Hold.class,
                decision(
                        asked(SyncStandbySet.NONE, Optional.of(BANDUNGS)),
                        counted(1001, Duration.ZERO),
                        Estate.Commits.ALONE));
    }

    @Test
    void a_move_that_cant_have_it_goes_on_without_and_says_why() {
        Given unseen = asked(SyncStandbySet.NONE, Optional.of(BANDUNGS), Set.of("surabaya-0"));

        assertGoesOn(
                "in time",
                asked(SyncStandbySet.NONE, Optional.of(BANDUNGS)),
                counted(1001, PatroniTraits.TRAITS.configurationTimeout()));
        assertGoesOn("to stream", asked(SyncStandbySet.NONE, Optional.empty(), Set.of("surabaya-0")), Streams.UNKNOWN);
        assertGoesOn("to stream", unseen, counted(1000, PatroniTraits.TRAITS.configurationTimeout()));
        assertInstanceOf(Hold.class, decision(unseen, counted(1000, Duration.ZERO), Estate.Commits.ALONE), "too soon");
    }

    private static void assertGoesOn(String why, Given given, Streams streams) {
        var demote = assertInstanceOf(Demote.class, decision(given, streams, Estate.Commits.ALONE));
        assertTrue(demote.message().contains(why), demote::message);
    }

    @Test
    void one_look_without_the_configuration_is_no_reason_to_go_on_without() {
        Given given = asked(SyncStandbySet.NONE, Optional.empty());
        Observation look = new Observation.Observed(
                NOW, given.snapshot().observation().members(), Optional.empty(), Duration.ZERO);

        assertEquals(
                Reason.SWITCHOVER_WAITS,
                assertInstanceOf(Hold.class, decision(given.observation(look), Streams.UNKNOWN, Estate.Commits.ALONE))
                        .reason());
    }

    /** As with Zalando's operator: a receipt under the successor's name might be another's. */
    @ParameterizedTest
    @ValueSource(strings = {"bandung-0", "member-0"})
    void so_does_one_where_members_of_two_cities_have_one_name(String inSurabaya) {
        Given given = asked(SyncStandbySet.NONE, Optional.empty())
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000)
                        .receiving(Optional.of(inSurabaya), Optional.empty()));

        assertGoesOn("two members have the name " + inSurabaya, given, Streams.UNKNOWN);
    }

    /** Patroni's own synchronous mode, Percona's operator, or a user: what they have set stays. */
    @ParameterizedTest
    @CsvSource({", true", "reporting, false"})
    void so_does_one_where_somebody_else_says_for_whom_commits_wait(String names, boolean overwritten) {
        Given given = asked(SyncStandbySet.NONE, Optional.empty());
        var theirs = new Observation.SyncStandbyNames(Optional.ofNullable(names), false, overwritten, Optional.empty());
        Observation look = SynchronousGiven.lookAwaiting(given.snapshot().observation(), theirs);

        assertGoesOn(
                "somebody else sets", given.observation(look), counted(0, PatroniTraits.TRAITS.configurationTimeout()));
        // Patroni shows names that Siaga has just set as somebody else's.
        var soon = decision(given.observation(look), counted(0, Duration.ZERO), Estate.Commits.ALONE);
        assertEquals(!overwritten, soon instanceof Hold, soon::toString);
    }

    /** Until nobody else can be counted any more, another city may have a commit alone. */
    @Test
    void where_commits_wait_for_several_cities_the_successor_needs_what_the_others_had_alone() {
        Given told = asked(SynchronousGiven.PROVED, Optional.of(BANDUNGS));
        var settled = new Streams(
                Map.of("bandung-0", new Lsn(0)),
                Duration.ZERO,
                STREAMING,
                Optional.of(new Lsn(1000)),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());

        assertInstanceOf(Hold.class, decision(told, counted(0, Duration.ZERO)));
        assertEquals(
                Set.of(),
                assertInstanceOf(RecordSyncStandbys.class, decision(told, settled))
                        .syncStandbys()
                        .members()
                        .get(SURABAYA));
    }

    @Test
    void while_the_successor_is_away_commits_wait_for_it_no_more() {
        Given given = asked(SyncStandbySet.NONE, Optional.of(BANDUNGS)).without(BANDUNG);

        assertEquals(
                Optional.empty(),
                assertInstanceOf(SetSyncStandbyNames.class, decision(given, Streams.UNKNOWN, Estate.Commits.ALONE))
                        .names());
    }

    @Test
    void nobody_waits_until_the_old_primary_runs_again() {
        assertInstanceOf(MarkStandby.class, stopped("stopped").decision());
    }

    /** It may have crashed and begun a timeline that nobody has heard of, of the same number as the successor's. */
    @Test
    void one_that_was_not_seen_as_primary_on_the_timeline_that_is_known_is_waited_for() {
        assertEquals(
                Reason.SWITCHING,
                stopped("stopped").lastPrimary(Optional.empty()).decision().reason());
        assertInstanceOf(
                Hold.class,
                stopped("stopped")
                        .lastPrimary(Optional.of(new LastPrimary("a", 2, true)))
                        .decision());
    }

    @ParameterizedTest
    @ValueSource(strings = {"crashed", "stopping", "unknown"})
    void one_that_may_go_on_as_a_primary_is_waited_for(String state) {
        assertEquals(
                Reason.SWITCHING,
                assertInstanceOf(Hold.class, stopped(state).decision()).reason());
    }

    /** Nobody could write if the switchover were cancelled. */
    @Test
    void one_whose_shutdown_hangs_is_fenced_if_the_successor_has_everything() {
        Given hanging = stopped("stopping").handover(BANDUNG, Duration.ofSeconds(21));

        assertInstanceOf(FailoverDecision.StepDown.class, hanging.decision());
        assertInstanceOf(
                FailoverDecision.AbortSwitchover.class,
                hanging.record(SynchronousGiven.record(SyncStandbySet.NONE))
                        .handover(BANDUNG, Duration.ofSeconds(21))
                        .decision());
    }

    /** As a standby of the target, it would confirm commits up to the end of WAL that the target never got. */
    @Test
    void a_synchronous_city_disconnects_from_the_target_after_its_primary_was_fenced() {
        Given fenced = fenced(Given.standbyOf(BANDUNG));

        assertInstanceOf(MarkStandby.class, decision(fenced, Streams.UNKNOWN, Estate.Commits.ALONE));
        assertInstanceOf(FailoverDecision.StopReceiving.class, decision(fenced, Streams.UNKNOWN, Estate.Commits.WAIT));
    }

    @Test
    void then_it_records_that_it_follows_nobody_and_releases_the_epoch_as_in_a_failover() {
        Given disconnected = fenced(SynchronousGiven.receivingNothing());

        var recorded = assertInstanceOf(
                FailoverDecision.RecordSwitchoverId.class,
                decision(disconnected, Streams.UNKNOWN, Estate.Commits.WAIT));
        assertEquals(JAKARTA, recorded.to());
        assertEquals(
                Reason.PERMIT_ENDED,
                assertInstanceOf(
                                FailoverDecision.Release.class,
                                decision(
                                        disconnected.handed(JAKARTA, recorded.id()),
                                        Streams.UNKNOWN,
                                        Estate.Commits.WAIT))
                        .reason());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_the_member_that_has_everything_takes_over(boolean leads) {
        SyncStandbySet syncStandbys = leads ? IN_BANDUNG : IN_BANDUNG.with(BANDUNG, Set.of("bandung-1"));
        Given given = Given.in(BANDUNG)
                .record(SynchronousGiven.record(syncStandbys))
                .handover(BANDUNG, Duration.ofSeconds(1))
                .stopped()
                .vacantFor(Duration.ofSeconds(1))
                .heartbeat(
                        Given.heartbeat(JAKARTA, Heartbeat.Role.READ_ONLY, 1000).fenced(1))
                .observation(led("bandung-0"));

        assertEquals(leads, given.decision() instanceof AcquireEpoch, given.decision()::toString);
    }

    /** One that is starting has read what was there before, and would wait for Bandung once it is primary again. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterwards_commits_wait_for_nobody_any_more_once_every_member_can_be_told(boolean starts) {
        Member last = starts
                ? Reported.stopped("a", "starting", Optional.of(Member.Role.STANDBY_LEADER))
                : running("a", Member.Role.STANDBY_LEADER, Set.of());
        Given given = Given.in(JAKARTA)
                .holder(BANDUNG, 2)
                .permit(new Permit.Standby(2))
                .observation(new Observation.Observed(
                        NOW,
                        List.of(running("b", Member.Role.REPLICA, Set.of()), last),
                        awaiting(Given.standbyOf(BANDUNG), Optional.of(BANDUNGS)),
                        Duration.ZERO));

        assertEquals(
                !starts,
                decision(given, Streams.UNKNOWN, Estate.Commits.ALONE) instanceof SetSyncStandbyNames,
                "starts: " + starts);
    }

    private static Optional<Observation.Settings> awaiting(Observation seen, Optional<String> names) {
        return SynchronousGiven.awaiting(
                seen, new Observation.SyncStandbyNames(names, names.isPresent(), false, Optional.empty()));
    }

    /** The standby configuration is there, and this is what Patroni says of the last primary. */
    private static Given stopped(String state) {
        var move = Duration.ofSeconds(2);
        var permit = new Permit.Primary(1, NOW.plusSeconds(5), false, Optional.empty(), Optional.of(NOW.minus(move)));
        return Given.in(JAKARTA)
                .record(SynchronousGiven.record(IN_BANDUNG))
                .handover(BANDUNG, move)
                .permit(permit)
                .lastPrimary("a")
                .observation(new Observation.Observed(
                        NOW,
                        List.of(
                                running("b", Member.Role.REPLICA, Set.of()),
                                Reported.stopped("a", state, Optional.of(Member.Role.STANDBY_LEADER))),
                        ((Observation.Observed) Given.standbyOf(BANDUNG)).settings(),
                        Duration.ZERO));
    }

    /** The shutdown has hung, and the fence has stopped the primary. */
    private static Given fenced(Observation configured) {
        return stopped("stopped")
                .handover(BANDUNG, Duration.ofSeconds(25))
                .permit(new Permit.Primary(1, NOW.minusSeconds(4), true, Optional.empty(), Optional.empty()))
                .observation(new Observation.Observed(
                        NOW,
                        List.of(
                                running("b", Member.Role.REPLICA, Set.of()),
                                Reported.stopped("a", "stopped", Optional.of(Member.Role.STANDBY_LEADER))),
                        configured.settings(),
                        Duration.ZERO));
    }

    private static Observation led(String leader) {
        Observation.Observed seen = (Observation.Observed) Given.standbyOf(JAKARTA);
        return new Observation.Observed(
                seen.at(),
                List.of(running(leader, Member.Role.STANDBY_LEADER, Set.of())),
                seen.settings(),
                Duration.ZERO);
    }

    private static Given asked(SyncStandbySet syncStandbys, Optional<String> names) {
        return asked(syncStandbys, names, STREAMING);
    }

    private static Given asked(SyncStandbySet syncStandbys, Optional<String> names, Set<String> streaming) {
        Observation.Observed seen = (Observation.Observed) Given.primary();
        return Given.in(JAKARTA)
                .record(SynchronousGiven.record(syncStandbys))
                .requested(BANDUNG, "move-1")
                .permit(new Permit.Primary(1, NOW.plusSeconds(5), false, Optional.of("member-0")))
                .heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000)
                        .receiving(Optional.of("bandung-0"), Optional.empty()))
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000)
                        .receiving(Optional.of("surabaya-0"), Optional.empty()))
                .observation(new Observation.Observed(
                        seen.at(),
                        List.of(running("member-0", Member.Role.PRIMARY, streaming)),
                        awaiting(seen, names),
                        Duration.ZERO));
    }

    private static Member running(String name, Member.Role role, Set<String> streaming) {
        return Members.feeding(name, role, new Followers(streaming, Set.of(), Set.of(), Set.of()));
    }

    /** Bandung is counted since this position, by names that were set so long ago. */
    private static Streams counted(long since, Duration named) {
        return new Streams(
                Map.of("bandung-0", new Lsn(since)),
                Duration.ZERO,
                STREAMING,
                Optional.empty(),
                named,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }
}
