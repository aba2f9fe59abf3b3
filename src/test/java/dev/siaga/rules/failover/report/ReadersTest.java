package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.heartbeat;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The primary stands at 1000; a recovery point ago it stood at 900. */
class ReadersTest {
    @Test
    void members_that_stream_and_are_within_the_recovery_point_are_read() {
        Snapshot seen = in(BANDUNG)
                .observation(members(member("fresh", 900, true), member("late", 899, true), member("cut", 1000, false)))
                .snapshot();

        assertEquals(List.of("fresh"), names(seen));
    }

    @Test
    void a_member_that_has_received_all_is_read_only_if_it_has_replayed_enough() {
        Snapshot seen = in(BANDUNG)
                .observation(members(
                        replica("replays", 1000, true, true).unreplayed(100),
                        replica("paused", 1000, true, true).unreplayed(101)))
                .snapshot();

        assertEquals(List.of("replays"), names(seen));
    }

    @Test
    void another_city_is_not_read_while_the_replay_of_one_of_its_members_is_behind() {
        Heartbeat said = said(
                replica("a", 1000, true, true), replica("b", 1000, true, true).unreplayed(101));

        assertEquals(new Lsn(1000), said.position(), "what a failover goes by");
        assertEquals(new Lsn(899), said.replayed());
        assertFalse(Readers.of(
                in(BANDUNG)
                        .heartbeat(heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000)
                                .unreplayed(said.unreplayed()))
                        .snapshot(),
                SURABAYA));
    }

    @Test
    void a_failover_chooses_the_city_that_has_received_most_whatever_it_has_replayed() {
        var election = in(SURABAYA)
                .vacantFor(Duration.ofMinutes(1))
                .without(JAKARTA)
                .heartbeat(heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 990))
                .heartbeat(heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1000).unreplayed(500));

        assertInstanceOf(FailoverDecision.AcquireEpoch.class, election.decision());
    }

    @Test
    void a_delayed_member_that_is_never_promoted_does_not_count() {
        assertEquals(
                0,
                said(
                                replica("a", 1000, true, true),
                                replica("delayed", 1000, true, false).unreplayed(500))
                        .unreplayed());
    }

    @Test
    void a_record_whose_end_the_primary_has_not_sent_is_no_replay_lag() {
        assertEquals(0, new Lsn(81_920).unreplayedAfter(new Lsn(81_800)));
        assertEquals(120, new Lsn(81_928).unreplayedAfter(new Lsn(81_808)));
        assertEquals(80_000, new Lsn(81_920).unreplayedAfter(new Lsn(1_920)));
    }

    private static Heartbeat said(Member... members) {
        return HeartbeatFactory.of(
                SURABAYA, Given.TIMING, new Permit.Standby(1), members(members), NOW, 1, Optional.empty());
    }

    @Test
    void a_primary_is_no_reader() {
        assertEquals(
                List.of("member-1"),
                names(in(JAKARTA).observation(Given.primary()).snapshot()));
    }

    @Test
    void the_bound_in_bytes_counts_as_well() {
        Snapshot seen = in(BANDUNG)
                .losingAtMost(50)
                .observation(members(member("near", 950, true), member("far", 949, true)))
                .snapshot();

        assertEquals(List.of("near"), names(seen));
    }

    @Test
    void while_nobody_writes_nobody_is_behind() {
        Snapshot seen = in(BANDUNG)
                .vacantFor(Duration.ofSeconds(3))
                .observation(members(member("late", 1, true)))
                .snapshot();

        assertEquals(List.of("late"), names(seen));
    }

    @Test
    void another_city_is_read_while_it_is_heard_of_stands_by_and_is_fresh() {
        assertTrue(Readers.of(in(BANDUNG).snapshot(), SURABAYA));
        assertFalse(Readers.of(in(BANDUNG).without(SURABAYA).snapshot(), SURABAYA));
        assertFalse(Readers.of(in(BANDUNG).quorumLost().snapshot(), SURABAYA));
        assertFalse(Readers.of(in(BANDUNG).snapshot(), JAKARTA), "it is the primary");
        assertFalse(Readers.of(
                in(BANDUNG)
                        .heartbeat(heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 899))
                        .snapshot(),
                SURABAYA));
    }

    @Test
    void a_database_is_dead_when_none_of_its_members_runs() {
        assertEquals(
                Optional.of(false),
                Readers.usable(
                        in(BANDUNG).observation(Given.down(Duration.ZERO)).snapshot()));
    }

    @Test
    void a_database_is_dead_when_another_city_writes_and_nothing_streams() {
        var cut = in(BANDUNG).observation(members(member("cut", 1000, false)));

        assertEquals(Optional.of(false), Readers.usable(cut.snapshot()));
        assertEquals(
                Optional.of(true),
                Readers.usable(cut.holderGone(Duration.ofSeconds(1)).snapshot()),
                "while nobody writes, there is nothing to stream");
    }

    @Test
    void a_late_member_is_no_dead_database() {
        assertEquals(
                Optional.of(true),
                Readers.usable(in(BANDUNG)
                        .observation(members(member("late", 1, true)))
                        .snapshot()));
    }

    @Test
    void a_reporting_database_is_not_read_by_users_and_is_no_database_to_them() {
        var seen =
                in(BANDUNG).observation(members(reporting("reporting", 1000))).snapshot();

        assertEquals(List.of(), names(seen));
        assertEquals(Optional.of(false), Readers.usable(seen));
        assertEquals(
                List.of("fresh"),
                names(in(BANDUNG)
                        .observation(members(member("fresh", 1000, true), reporting("reporting", 1000)))
                        .snapshot()));
    }

    @Test
    void a_dead_database_that_holds_primacy_is_a_matter_of_the_failover() {
        assertEquals(
                Optional.of(true),
                Readers.usable(
                        in(JAKARTA).observation(Given.down(Duration.ZERO)).snapshot()));
    }

    @Test
    void what_nobody_could_see_is_unknown() {
        assertEquals(
                Optional.empty(),
                Readers.usable(in(BANDUNG)
                        .observation(new Observation.Missing("no API"))
                        .snapshot()));
        assertEquals(
                Optional.empty(),
                Readers.usable(in(BANDUNG)
                        .observation(Given.down(Duration.ZERO))
                        .quorumLost()
                        .snapshot()),
                "it may hold primacy");
        assertEquals(Optional.of(true), Readers.usable(in(BANDUNG).quorumLost().snapshot()));
    }

    private static List<String> names(Snapshot seen) {
        return Readers.own(seen).stream().map(Member.Running::name).toList();
    }

    private static Member member(String name, long position, boolean streaming) {
        return replica(name, position, streaming, true);
    }

    private static Member reporting(String name, long position) {
        return replica(name, position, true, false);
    }

    private static Member.Running replica(String name, long position, boolean streaming, boolean promotable) {
        return new Member.Running(
                name,
                "10.0.0.1",
                Member.Role.REPLICA,
                1,
                new Lsn(position),
                streaming,
                Optional.of(Given.SYSTEM),
                Optional.empty(),
                promotable,
                Followers.UNKNOWN);
    }

    private static Observation members(Member... members) {
        return new Observation.Observed(NOW, List.of(members), Optional.empty(), Duration.ZERO);
    }
}
