package dev.siaga.rules.failover;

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
import dev.siaga.rules.failover.FailoverDecision.AwaitReceipts;
import dev.siaga.rules.failover.FailoverDecision.Contend;
import dev.siaga.rules.failover.FailoverDecision.Demote;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.FailoverDecision.WriteReceipts;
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
class LeadInTest {
    private static final String BANDUNGS = "ANY 1 (\"bandung-0\")";
    private static final Set<String> STREAMING = Set.of("bandung-0", "surabaya-0");
    private static final Receipts IN_BANDUNG =
            new Receipts(false, Map.of(BANDUNG, Set.of("bandung-0"), SURABAYA, Set.of()), 0, false);

    @Test
    void first_commits_wait_for_the_successor_alone() {
        var first = assertInstanceOf(
                AwaitReceipts.class,
                decision(asked(Receipts.NONE, Optional.empty()), Streams.UNKNOWN, Estate.Commits.ALONE));

        assertEquals(Optional.of(BANDUNGS), first.names());
    }

    @Test
    void then_it_is_written_down_that_the_successor_has_everything_and_the_primary_is_demoted() {
        Given told = asked(Receipts.NONE, Optional.of(BANDUNGS));

        assertEquals(
                Reason.SWITCHING,
                assertInstanceOf(Hold.class, decision(told, Streams.UNKNOWN, Estate.Commits.ALONE))
                        .reason());
        var proved = assertInstanceOf(
                WriteReceipts.class, decision(told, counted(1000, Duration.ZERO), Estate.Commits.ALONE));
        assertEquals(IN_BANDUNG, proved.receipts());
        assertInstanceOf(
                Demote.class,
                decision(asked(IN_BANDUNG, Optional.of(BANDUNGS)), counted(1000, Duration.ZERO), Estate.Commits.ALONE));
    }

    @Test
    void the_successor_must_have_come_as_far_as_the_log_went_when_it_was_first_counted() {
        assertInstanceOf(
                Hold.class,
                decision(
                        asked(Receipts.NONE, Optional.of(BANDUNGS)),
                        counted(1001, Duration.ZERO),
                        Estate.Commits.ALONE));
    }

    @Test
    void a_move_that_cant_have_it_goes_on_without_and_says_why() {
        Given unseen = asked(Receipts.NONE, Optional.of(BANDUNGS), Set.of("surabaya-0"));

        assertGoesOn("in time", asked(Receipts.NONE, Optional.of(BANDUNGS)), counted(1001, PatroniTraits.TRAITS.configurationTimeout()));
        assertGoesOn("to stream", asked(Receipts.NONE, Optional.empty(), Set.of("surabaya-0")), Streams.UNKNOWN);
        assertGoesOn("to stream", unseen, counted(1000, PatroniTraits.TRAITS.configurationTimeout()));
        assertInstanceOf(Hold.class, decision(unseen, counted(1000, Duration.ZERO), Estate.Commits.ALONE), "too soon");
    }

    private static void assertGoesOn(String why, Given given, Streams streams) {
        var demote = assertInstanceOf(Demote.class, decision(given, streams, Estate.Commits.ALONE));
        assertTrue(demote.message().contains(why), demote::message);
    }

    @Test
    void one_look_without_the_configuration_is_no_reason_to_go_on_without() {
        Given given = asked(Receipts.NONE, Optional.empty());
        Evidence look =
                new Evidence.Observed(NOW, given.snapshot().evidence().members(), Optional.empty(), Duration.ZERO);

        assertEquals(
                Reason.SWITCHOVER_WAITS,
                assertInstanceOf(Hold.class, decision(given.evidence(look), Streams.UNKNOWN, Estate.Commits.ALONE))
                        .reason());
    }

    /** As with Zalando's operator: a receipt under the successor's name might be another's. */
    @ParameterizedTest
    @ValueSource(strings = {"bandung-0", "member-0"})
    void so_does_one_where_members_of_two_cities_have_one_name(String inSurabaya) {
        Given given = asked(Receipts.NONE, Optional.empty())
                .beacon(Given.beacon(SURABAYA, Beacon.Role.STANDBY, 1000)
                        .receiving(Optional.of(inSurabaya), Optional.empty()));

        assertGoesOn("two members have the name " + inSurabaya, given, Streams.UNKNOWN);
    }

    /** Patroni's own synchronous mode, Percona's operator, or a user: what they have set stays. */
    @ParameterizedTest
    @CsvSource({", true", "reporting, false"})
    void so_does_one_where_somebody_else_says_for_whom_commits_wait(String names, boolean overwritten) {
        Given given = asked(Receipts.NONE, Optional.empty());
        var theirs = new Evidence.Awaited(Optional.ofNullable(names), false, overwritten, Optional.empty());
        Evidence look = SynchronousGiven.lookAwaiting(given.snapshot().evidence(), theirs);

        assertGoesOn("somebody else sets", given.evidence(look), counted(0, PatroniTraits.TRAITS.configurationTimeout()));
        // Patroni shows names that Siaga has just set as somebody else's.
        var soon = decision(given.evidence(look), counted(0, Duration.ZERO), Estate.Commits.ALONE);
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
                assertInstanceOf(WriteReceipts.class, decision(told, settled))
                        .receipts()
                        .members()
                        .get(SURABAYA));
    }

    @Test
    void while_the_successor_is_away_commits_wait_for_it_no_more() {
        Given given = asked(Receipts.NONE, Optional.of(BANDUNGS)).without(BANDUNG);

        assertEquals(
                Optional.empty(),
                assertInstanceOf(AwaitReceipts.class, decision(given, Streams.UNKNOWN, Estate.Commits.ALONE))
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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_the_member_that_has_everything_takes_over(boolean leads) {
        Receipts receipts = leads ? IN_BANDUNG : IN_BANDUNG.with(BANDUNG, Set.of("bandung-1"));
        Given given = Given.in(BANDUNG)
                .record(SynchronousGiven.record(receipts))
                .handover(BANDUNG, Duration.ofSeconds(1))
                .stopped()
                .vacantFor(Duration.ofSeconds(1))
                .beacon(Given.beacon(JAKARTA, Beacon.Role.READ_ONLY, 1000).fenced(1))
                .evidence(led("bandung-0"));

        assertEquals(leads, given.decision() instanceof Contend, given.decision()::toString);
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
                .evidence(new Evidence.Observed(
                        NOW,
                        List.of(running("b", Member.Role.REPLICA, Set.of()), last),
                        awaiting(Given.standbyOf(BANDUNG), Optional.of(BANDUNGS)),
                        Duration.ZERO));

        assertEquals(
                !starts,
                decision(given, Streams.UNKNOWN, Estate.Commits.ALONE) instanceof AwaitReceipts,
                "starts: " + starts);
    }

    private static Optional<Evidence.Settings> awaiting(Evidence seen, Optional<String> names) {
        return SynchronousGiven.awaiting(seen, new Evidence.Awaited(names, names.isPresent(), false, Optional.empty()));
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
                .evidence(new Evidence.Observed(
                        NOW,
                        List.of(
                                running("b", Member.Role.REPLICA, Set.of()),
                                Reported.stopped("a", state, Optional.of(Member.Role.STANDBY_LEADER))),
                        ((Evidence.Observed) Given.standbyOf(BANDUNG)).settings(),
                        Duration.ZERO));
    }

    private static Evidence led(String leader) {
        Evidence.Observed seen = (Evidence.Observed) Given.standbyOf(JAKARTA);
        return new Evidence.Observed(
                seen.at(),
                List.of(running(leader, Member.Role.STANDBY_LEADER, Set.of())),
                seen.settings(),
                Duration.ZERO);
    }

    private static Given asked(Receipts receipts, Optional<String> names) {
        return asked(receipts, names, STREAMING);
    }

    private static Given asked(Receipts receipts, Optional<String> names, Set<String> streaming) {
        Evidence.Observed seen = (Evidence.Observed) Given.primary();
        return Given.in(JAKARTA)
                .record(SynchronousGiven.record(receipts))
                .requested(BANDUNG, "move-1")
                .permit(new Permit.Primary(1, NOW.plusSeconds(5), false, Optional.of("member-0")))
                .beacon(Given.beacon(BANDUNG, Beacon.Role.STANDBY, 1000)
                        .receiving(Optional.of("bandung-0"), Optional.empty()))
                .beacon(Given.beacon(SURABAYA, Beacon.Role.STANDBY, 1000)
                        .receiving(Optional.of("surabaya-0"), Optional.empty()))
                .evidence(new Evidence.Observed(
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
