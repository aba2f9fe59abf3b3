package dev.siaga.rules.failover.sync;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.SynchronousGiven.PROVED;
import static dev.siaga.rules.failover.SynchronousGiven.decision;
import static dev.siaga.rules.failover.SynchronousGiven.record;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSyncStandbys;
import dev.siaga.rules.failover.model.FailoverDecision.SetSyncStandbyNames;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SyncStandbySelectionTest {
    private static final String BOTH = "ANY 1 (\"bandung-0\", \"surabaya-0\")";
    private static final Set<String> RECEIVERS = Set.of("bandung-0", "surabaya-0");

    /** Jakarta's primary, with commits that wait for these. */
    private static Given serving(SyncStandbySet syncStandbys, Observation.SyncStandbyNames awaited) {
        Given given = Given.in(JAKARTA)
                .record(record(syncStandbys))
                .permit(new Permit.Primary(1, NOW.plusSeconds(5), false, Optional.of("member-0")))
                .heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000)
                        .receiving(Optional.of("bandung-0"), Optional.empty()))
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000)
                        .receiving(Optional.of("surabaya-0"), Optional.empty()));
        return given.observation(SynchronousGiven.lookAwaiting(given.snapshot().observation(), awaited));
    }

    private static Observation.SyncStandbyNames ours(String names) {
        return new Observation.SyncStandbyNames(Optional.of(names), true, false, Optional.empty());
    }

    /** Since this position PostgreSQL counts both. */
    private static Streams counted(long since) {
        return counted(since, Optional.empty());
    }

    private static Streams counted(long since, Optional<Lsn> settled) {
        return new Streams(
                Map.of("bandung-0", new Lsn(since), "surabaya-0", new Lsn(since)),
                Duration.ZERO,
                RECEIVERS,
                settled,
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    @Test
    void first_one_member_alone_may_lead_then_commits_wait_and_then_a_failover_counts_on_that() {
        var first = assertInstanceOf(
                RecordSyncStandbys.class,
                decision(serving(SyncStandbySet.NONE, Observation.SyncStandbyNames.NOBODY), counted(0)));
        assertEquals(Map.of(JAKARTA, Set.of("member-0")), first.syncStandbys().members());
        assertEquals(Reason.COMMITS_AWAITED, first.reason());

        SyncStandbySet led = first.syncStandbys();
        var names = assertInstanceOf(
                SetSyncStandbyNames.class, decision(serving(led, Observation.SyncStandbyNames.NOBODY), counted(0)));
        assertEquals(Optional.of(BOTH), names.names());
        assertEquals(Reason.COMMITS_AWAITED, names.reason());

        assertEquals(
                Reason.SERVING,
                decision(serving(led, ours(BOTH)), counted(1001)).reason());
        var proved = assertInstanceOf(RecordSyncStandbys.class, decision(serving(led, ours(BOTH)), counted(1000)));
        assertEquals(PROVED, proved.syncStandbys());
        assertEquals(
                Reason.SERVING,
                decision(serving(PROVED, ours(BOTH)), counted(1000)).reason());
    }

    @Test
    void after_a_change_of_cities_only_what_came_after_the_new_names_is_a_proof() {
        Given changed = serving(
                PROVED.among(JAKARTA, List.of(JAKARTA, BANDUNG, SURABAYA, new City("medan")), Given.CITIES),
                ours(BOTH));

        assertEquals(Reason.SERVING, decision(changed, counted(0)).reason());
        assertEquals(
                Reason.SERVING,
                decision(changed, counted(0, Optional.of(new Lsn(1001)))).reason());
        assertEquals(
                PROVED,
                assertInstanceOf(RecordSyncStandbys.class, decision(changed, counted(0, Optional.of(new Lsn(1000)))))
                        .syncStandbys());
    }

    @Test
    void a_diverged_city_is_recorded_as_out_only_when_postgresql_no_longer_waits_for_it() {
        SyncStandbySet won = PROVED.wonBy(JAKARTA, "member-0");
        String one = "ANY 1 (\"surabaya-0\")";
        Heartbeat diverged = diverged(BANDUNG, "bandung-0");

        var names = assertInstanceOf(
                SetSyncStandbyNames.class, decision(serving(won, ours(BOTH)).heartbeat(diverged), silent(false)));
        assertEquals(Optional.of(one), names.names());

        Given renamed = serving(won, ours(one)).heartbeat(diverged);
        assertEquals(Reason.SERVING, decision(renamed, silent(false)).reason());
        assertEquals(
                won.with(BANDUNG, Set.of()),
                assertInstanceOf(RecordSyncStandbys.class, decision(renamed, silent(true)))
                        .syncStandbys());
    }

    @Test
    void commits_go_on_waiting_if_all_other_cities_have_diverged() {
        Given given = serving(PROVED.wonBy(JAKARTA, "member-0"), ours(BOTH))
                .heartbeat(diverged(BANDUNG, "bandung-0"))
                .heartbeat(diverged(SURABAYA, "surabaya-0"));

        assertEquals(
                Optional.of("ANY 1 (\"siaga-no-standby-1\")"),
                assertInstanceOf(SetSyncStandbyNames.class, decision(given, silent(false)))
                        .names());
    }

    /** Bandung had begun a switchover to Jakarta, so it follows Jakarta with whatever WAL it has. */
    @Test
    void after_a_failed_switchover_commits_wait_for_the_old_primary_only_on_the_new_timeline() {
        var names = assertInstanceOf(SetSyncStandbyNames.class, decision(afterSwitchover(false), silent(false)));
        assertEquals(Optional.of("ANY 1 (\"surabaya-0\")"), names.names());
        assertEquals(names, decision(afterSwitchover(false).without(BANDUNG), silent(false)));

        Heartbeat rewound = new Heartbeat(
                        BANDUNG,
                        Heartbeat.Role.STANDBY,
                        2,
                        2,
                        Optional.empty(),
                        2,
                        new Lsn(1000),
                        2,
                        Duration.ZERO,
                        0,
                        2,
                        Optional.empty())
                .receiving(Optional.of("bandung-0"), Optional.empty());
        assertEquals(
                Reason.SERVING,
                decision(afterSwitchover(false).heartbeat(rewound), silent(false))
                        .reason());
        assertEquals(
                Reason.SERVING, decision(afterSwitchover(true), silent(false)).reason());
    }

    private static Given afterSwitchover(boolean finished) {
        Lsn at = new Lsn(1000);
        TimelineHistory timelines = TimelineHistory.UNKNOWN
                .won(new TimelineHistory.Win(1, Optional.of(BANDUNG), 1, at, false, Optional.empty()))
                .won(new TimelineHistory.Win(2, Optional.of(JAKARTA), 1, at, finished, Optional.of(JAKARTA)))
                .with(new TimelineHistory.Branch(2, at, 2, finished));
        SyncStandbySet won = PROVED.wonBy(JAKARTA, "member-0");
        EpochRecord first = Given.record(2, JAKARTA).received(won);
        return serving(won, ours(BOTH))
                .holder(JAKARTA, 2)
                .record(first.renewed(2, at, first.floor(), first.fenceGrace(), first.lease(), timelines))
                .permit(new Permit.Primary(2, NOW.plusSeconds(5), false, Optional.of("member-0")));
    }

    private static Heartbeat diverged(City city, String leader) {
        return Given.heartbeat(city, Heartbeat.Role.STANDBY, 1000)
                .receiving(Optional.of(leader), Optional.empty())
                .standing(Heartbeat.Standing.SOUND.diverged(true));
    }

    /** No city streams. */
    private static Streams silent(boolean namesLoaded) {
        return new Streams(
                Map.of(),
                Duration.ZERO,
                Set.of(),
                Optional.of(new Lsn(1000)).filter(_ -> namesLoaded),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    @Test
    void who_is_to_be_counted_is_written_down_before() {
        Heartbeat led = Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000)
                .receiving(Optional.of("bandung-1"), Optional.empty());
        Given given = serving(PROVED, ours(BOTH)).heartbeat(led);

        var grown = assertInstanceOf(RecordSyncStandbys.class, decision(given, counted(0)));
        assertEquals(
                Set.of("bandung-0", "bandung-1"), grown.syncStandbys().members().get(BANDUNG));
        assertInstanceOf(SetSyncStandbyNames.class, decision(given.record(record(grown.syncStandbys())), counted(0)));
    }

    @Test
    void on_the_way_out_nobody_counts_on_it_any_more_before_commits_stop_waiting() {
        var forgotten = assertInstanceOf(
                RecordSyncStandbys.class, decision(serving(PROVED, ours(BOTH)), counted(0), Estate.Commits.ALONE));
        assertEquals(SyncStandbySet.NONE, forgotten.syncStandbys());

        var released = assertInstanceOf(
                SetSyncStandbyNames.class,
                decision(serving(SyncStandbySet.NONE, ours(BOTH)), counted(0), Estate.Commits.ALONE));
        assertEquals(Optional.empty(), released.names());
    }

    /** A replica of this city would be taken for the other one's leader. */
    @Test
    void no_failover_counts_on_commits_where_members_of_two_cities_have_one_name_but_they_go_on_waiting() {
        Heartbeat alike = Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000)
                .receiving(Optional.of("member-0"), Optional.empty());
        Given given = serving(PROVED, ours(BOTH)).heartbeat(alike);

        var forgotten = assertInstanceOf(RecordSyncStandbys.class, decision(given, counted(0)));
        assertEquals(SyncStandbySet.NONE, forgotten.syncStandbys());
        assertEquals(Reason.COMMITS_NOT_WAITING, forgotten.reason());

        var names = assertInstanceOf(
                SetSyncStandbyNames.class, decision(given.record(record(SyncStandbySet.NONE)), counted(0)));
        assertEquals(Optional.of("ANY 1 (\"surabaya-0\")"), names.names());
    }

    @Test
    void the_record_says_that_commits_do_not_wait_as_soon_as_postgresql_shows_it_also_in_a_pause() {
        var shown = new Streams(
                Map.of(),
                Duration.ZERO,
                RECEIVERS,
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of("synchronous_commit is off"));

        var written = assertInstanceOf(
                RecordSyncStandbys.class, decision(serving(PROVED, ours(BOTH)).paused(), shown));

        assertEquals(Reason.COMMITS_NOT_WAITING, written.reason());
        assertEquals(
                new SyncStandbySet(false, Map.of(JAKARTA, Set.of("member-0")), 0, false, shown.notWaiting(), false),
                written.syncStandbys());
    }

    @Test
    void a_city_that_stands_by_names_another_leader_but_not_in_a_planned_move() {
        Observation.SyncStandbyNames before = ours("ANY 1 (\"jakarta-0\", \"surabaya-0\")");
        Given given = Given.in(BANDUNG)
                .observation(SynchronousGiven.lookAwaiting(Given.standbyOf(JAKARTA), before))
                .heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.PRIMARY, 1000)
                        .receiving(Optional.of("jakarta-1"), Optional.empty()))
                .heartbeat(Given.heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000)
                        .receiving(Optional.of("surabaya-0"), Optional.empty()));

        assertEquals(
                Optional.of("ANY 1 (\"jakarta-1\", \"surabaya-0\")"),
                assertInstanceOf(SetSyncStandbyNames.class, decision(given, counted(0)))
                        .names());
        assertEquals(
                Reason.FOLLOWING,
                decision(given.handover(BANDUNG, Duration.ofSeconds(1)), counted(0))
                        .reason());
    }

    @Test
    void names_that_somebody_else_has_set_stay() {
        var theirs = new Observation.SyncStandbyNames(Optional.of("reporting"), false, false, Optional.empty());

        assertEquals(
                Reason.SERVING,
                decision(serving(SyncStandbySet.NONE, theirs), counted(0), Estate.Commits.ALONE)
                        .reason());
    }

    @Test
    void with_too_few_receivers_commits_wait_or_go_on_alone_as_the_policy_says() {
        var few = new Streams(
                Map.of(),
                Streams.LATELY,
                Set.of(),
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());

        assertEquals(Reason.SERVING, decision(serving(PROVED, ours(BOTH)), few).reason());
        var degraded = assertInstanceOf(
                RecordSyncStandbys.class, decision(serving(PROVED, ours(BOTH)), few, Estate.Commits.WAIT_OR_DEGRADE));
        assertEquals(SyncStandbySet.NONE, degraded.syncStandbys());
    }

    /** Then one of two cities is enough for a failover that loses nothing. */
    @Test
    void a_city_that_is_away_is_left_out_once_the_other_has_everything() {
        String one = "ANY 1 (\"bandung-0\")";
        var away = new Streams(
                Map.of("bandung-0", new Lsn(900)),
                Duration.ZERO,
                Set.of("bandung-0"),
                Optional.of(new Lsn(1000)),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());

        assertEquals(
                Optional.of(one),
                assertInstanceOf(SetSyncStandbyNames.class, decision(serving(PROVED, ours(BOTH)), away))
                        .names());
        var out = assertInstanceOf(RecordSyncStandbys.class, decision(serving(PROVED, ours(one)), away));
        assertEquals(Set.of(), out.syncStandbys().members().get(SURABAYA));
    }
}
