package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.SynchronousGiven.PROVED;
import static dev.siaga.rules.failover.SynchronousGiven.decision;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.FailoverDecision.AwaitReceipts;
import dev.siaga.rules.failover.FailoverDecision.Demote;
import dev.siaga.rules.failover.FailoverDecision.WriteReceipts;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Commits in Jakarta wait for bandung-0. Surabaya isn't heard of, unless a test says so. */
class NamesakesTest {
    private static final String NAME = "bandung-0";
    private static final Receipts OUT = PROVED.with(SURABAYA, Set.of());
    private static final Receipts IN_EITHER = PROVED.with(SURABAYA, Set.of(NAME));
    private static final Followers TWO = new Followers(Set.of(NAME), Set.of(), Set.of(NAME), Set.of());
    private static final Followers ONE = new Followers(Set.of(NAME), Set.of(NAME), Set.of(), Set.of());

    @Test
    void the_second_one_may_be_in_a_city_that_is_not_heard_of() {
        assertEquals(IN_EITHER, written(serving(OUT, TWO), TWO));
        assertEquals(PROVED.wider(SURABAYA, NAME), written(serving(PROVED, TWO), TWO));
    }

    @Test
    void or_in_one_without_a_leader_where_all_members_stream_from_the_primary() {
        Given given = serving(OUT, TWO).beacon(Given.beacon(SURABAYA, Beacon.Role.UNKNOWN, 0));

        assertEquals(IN_EITHER, written(given, TWO));
    }

    @Test
    void but_not_in_one_that_another_member_leads() {
        Given given = serving(OUT, TWO).beacon(led(SURABAYA));

        assertEquals(Reason.SERVING, decision(given, streams(TWO)).reason());
    }

    @Test
    void a_city_of_which_nothing_is_proved_stays_so() {
        Receipts begun = PROVED.wonBy(JAKARTA, "member-0");

        assertEquals(Reason.SERVING, decision(serving(begun, TWO), streams(ONE)).reason());
    }

    /** The one that is left may be the namesake. */
    @Test
    void it_stays_written_down_when_only_one_of_them_streams_and_commits_wait_as_before() {
        for (Followers followers : List.of(TWO, ONE)) {
            assertEquals(
                    Reason.SERVING,
                    decision(serving(IN_EITHER, followers), streams(followers)).reason());
        }
    }

    @Test
    void commits_still_wait_for_that_city_by_its_own_name_too() {
        Followers both = new Followers(Set.of(NAME, "surabaya-0"), Set.of(), Set.of(NAME), Set.of());
        Given given = serving(PROVED.wider(SURABAYA, NAME), both);

        assertEquals(
                Optional.of(Receiving.names(1, List.of(NAME, "surabaya-0"))),
                assertInstanceOf(AwaitReceipts.class, decision(given, streams(both)))
                        .names());
    }

    @ParameterizedTest
    @EnumSource(names = {"ALONE", "WAIT"})
    void a_planned_move_waits_for_the_old_primary_s_last_position(Estate.Commits commits) {
        boolean waits = commits.synchronous();
        Given before = serving(OUT.waiting(waits), TWO).requested(BANDUNG, "move-1");
        Receipts next = assertInstanceOf(WriteReceipts.class, decision(before, streams(TWO), commits))
                .receipts();
        assertFalse(next.allIn(BANDUNG, List.of(BANDUNG, SURABAYA)));

        Given after = serving(next, ONE).requested(BANDUNG, "move-1");
        assertInstanceOf(Demote.class, decision(after, streams(ONE), commits));
    }

    @Test
    void the_name_is_told_while_two_have_it_and_while_it_is_written_down_for_two_cities() {
        assertEquals(Optional.of(NAME), Synchrony.shared(serving(OUT, TWO).snapshot(), OUT));
        assertEquals(Optional.of(NAME), Synchrony.shared(serving(IN_EITHER, ONE).snapshot(), IN_EITHER));
        assertEquals(Optional.empty(), Synchrony.shared(serving(OUT, ONE).snapshot(), OUT));
    }

    private static Receipts written(Given given, Followers followers) {
        return assertInstanceOf(WriteReceipts.class, decision(given, streams(followers)))
                .receipts();
    }

    private static Given serving(Receipts receipts, Followers followers) {
        var awaited =
                new Evidence.Awaited(Optional.of(Receiving.names(1, List.of(NAME))), true, false, Optional.empty());
        return Given.in(JAKARTA)
                .record(SynchronousGiven.record(receipts))
                .permit(new Permit.Primary(1, NOW.plusSeconds(5), false, Optional.of("member-0")))
                .beacon(led(BANDUNG))
                .evidence(new Evidence.Observed(
                        NOW,
                        List.of(Members.feeding("member-0", Member.Role.PRIMARY, followers)),
                        SynchronousGiven.awaiting(Given.primary(), awaited),
                        Duration.ZERO));
    }

    private static Beacon led(City city) {
        return Given.beacon(city, Beacon.Role.STANDBY, 1000).receiving(Optional.of(city + "-0"), Optional.empty());
    }

    /** Commits have long waited for that name alone, and Bandung has come as far as it must. */
    private static Streams streams(Followers followers) {
        return new Streams(
                followers.counted().isEmpty() ? Map.of() : Map.of(NAME, new Lsn(1000)),
                Duration.ZERO,
                followers.caughtUp(),
                Optional.of(new Lsn(1000)),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }
}
