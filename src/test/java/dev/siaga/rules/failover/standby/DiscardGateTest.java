package dev.siaga.rules.failover.standby;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.DiscardPolicy;
import dev.siaga.rules.failover.model.DiscardPolicy.Mode;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AwaitDiscard;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.failover.model.Storage.Copy;
import dev.siaga.rules.failover.model.Storage.Inspection;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Bandung has won epoch 2 at the position 1000, and Jakarta's members have more. */
class DiscardGateTest {
    private static final String GOES_ON = "goes on";
    private static final Inspection KEPT = Inspection.of(Copy.ASSURED);
    private static final Inspection NOT_KEPT = Inspection.of(new Copy.Impossible("no room"));

    /** Every way in which Siaga destroys data. */
    enum Act {
        REWIND,
        REWIND_WITHOUT_COPY,
        CLAIMS_OF_FORK,
        CLAIMS_WITHOUT_WAL,
        CLAIMS_OF_STALLED_START,
        CLONE_UNDER_WAY,
        FOLLOW_IN_CLONE,
        REPLICA_NOT_STARTING,
        CLAIMS_OF_DIVERGED_CITY,
        DIVERGED_REPLICA,
        REPLICA_WITHOUT_WAL;

        FailoverDecision decision() {
            return switch (this) {
                case REWIND, FOLLOW_IN_CLONE ->
                    new FailoverDecision.Follow(
                            BANDUNG,
                            Given.upstream(BANDUNG),
                            Optional.empty(),
                            2,
                            Optional.empty(),
                            Reason.REJOINING,
                            "why");
                case REWIND_WITHOUT_COPY -> new FailoverDecision.AllowRewind("a", "a-1", Reason.REJOINING, "why");
                case CLAIMS_OF_FORK, CLONE_UNDER_WAY -> reclone(Reason.FORKED);
                case CLAIMS_OF_DIVERGED_CITY -> reclone(Reason.DIVERGED);
                case DIVERGED_REPLICA -> new FailoverDecision.Reinitialize("b", Reason.DIVERGED, "why");
                case CLAIMS_WITHOUT_WAL -> reclone(Reason.WAL_REMOVED);
                case CLAIMS_OF_STALLED_START -> reclone(Reason.START_FAILED);
                case REPLICA_NOT_STARTING -> new FailoverDecision.Reinitialize("b", Reason.START_FAILED, "why");
                case REPLICA_WITHOUT_WAL -> new FailoverDecision.Reinitialize("b", Reason.WAL_REMOVED, "why");
            };
        }

        private static FailoverDecision reclone(Reason reason) {
            return new FailoverDecision.Reclone(2, Given.NOW, Optional.empty(), reason, "why");
        }

        Given given() {
            Permit permit = this == CLONE_UNDER_WAY || this == FOLLOW_IN_CLONE
                    ? new Permit.Recloning(2, Given.NOW)
                    : new Permit.Primary(1, Given.NOW.minusSeconds(60));
            return Given.in(JAKARTA)
                    .holder(BANDUNG, 2)
                    .heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.PRIMARY, 2000))
                    .permit(permit)
                    .observation(Given.led(1500, 1400));
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        # act,                   Keep with a copy, Keep without,     Ask,              Delete
        REWIND,                  goes on,          AwaitingApproval, AwaitingApproval, goes on
        REWIND_WITHOUT_COPY,     goes on,          AwaitingApproval, AwaitingApproval, goes on
        CLAIMS_OF_FORK,          goes on,          AwaitingApproval, AwaitingApproval, goes on
        CLAIMS_WITHOUT_WAL,      goes on,          AwaitingApproval, AwaitingApproval, goes on
        CLAIMS_OF_STALLED_START, AwaitingApproval, AwaitingApproval, AwaitingApproval, AwaitingApproval
        CLONE_UNDER_WAY,         goes on,          AwaitingApproval, AwaitingApproval, goes on
        FOLLOW_IN_CLONE,         goes on,          AwaitingApproval, AwaitingApproval, goes on
        REPLICA_NOT_STARTING,    goes on,          AwaitingApproval, AwaitingApproval, goes on
        CLAIMS_OF_DIVERGED_CITY, goes on,          AwaitingApproval, AwaitingApproval, goes on
        DIVERGED_REPLICA,        goes on,          AwaitingApproval, AwaitingApproval, goes on
        REPLICA_WITHOUT_WAL,     goes on,          goes on,          AwaitingApproval, goes on
        """)
    void each_act_with_each_value_of_discard(Act act, String kept, String notKept, String ask, String delete) {
        assertEquals(
                List.of(kept, notKept, ask, delete),
                List.of(
                        verdict(act, seen(act.given(), Mode.KEEP, KEPT)),
                        verdict(act, seen(act.given(), Mode.KEEP, NOT_KEPT)),
                        verdict(act, seen(act.given(), Mode.ASK, KEPT)),
                        verdict(act, seen(act.given(), Mode.DELETE, NOT_KEPT))));
    }

    static Stream<Arguments> everyActAndValue() {
        return Stream.of(Act.values()).flatMap(act -> Stream.of(Mode.values()).map(mode -> Arguments.of(act, mode)));
    }

    @ParameterizedTest
    @MethodSource("everyActAndValue")
    void an_approval_lets_it_go_on(Act act, Mode mode) {
        assertEquals(GOES_ON, verdict(act, approved(act, seen(act.given(), mode, NOT_KEPT))));
    }

    @ParameterizedTest
    @MethodSource("everyActAndValue")
    void a_pause_of_the_policy_or_of_patroni_holds_it_even_after_an_approval(Act act, Mode mode) {
        var paused =
                new Observation.Settings(Given.PATRONI, true, false, Optional.empty(), Duration.ZERO, Optional.empty());
        var patroniPaused = new Observation.Observed(
                Given.NOW, Given.led(1500, 1400).members(), Optional.of(paused), Duration.ZERO);

        assertEquals("Paused", verdict(act, approved(act, seen(act.given().paused(), mode, KEPT))));
        assertEquals("Paused", verdict(act, approved(act, seen(act.given().observation(patroniPaused), mode, KEPT))));
    }

    @ParameterizedTest
    @MethodSource("everyActAndValue")
    void it_needs_another_city_that_runs_the_database(Act act, Mode mode) {
        Given given = act.given().heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.UNKNOWN, 0));

        assertEquals("NoSecondCopy", verdict(act, approved(act, seen(given, mode, KEPT))));
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void a_delayed_or_reporting_replica_is_never_emptied_unasked(Mode mode) {
        var spared = new Inspection(List.of(), List.of("b"), Optional.empty(), Copy.ASSURED);

        for (Act act : List.of(Act.CLAIMS_OF_FORK, Act.REPLICA_NOT_STARTING, Act.REPLICA_WITHOUT_WAL)) {
            assertEquals("AwaitingApproval", verdict(act, seen(act.given(), mode, spared)));
        }
    }

    @ParameterizedTest
    @EnumSource(Mode.class)
    void no_approval_deletes_claims_that_would_not_come_back(Mode mode) {
        var refused = new Inspection(List.of(), List.of(), Optional.of("Percona"), Copy.ASSURED);
        Act act = Act.CLAIMS_OF_FORK;

        assertEquals("DiscardRefused", verdict(act, approved(act, seen(act.given(), mode, refused))));
    }

    @Test
    void a_snapshot_is_made_and_waited_for_only_after_the_members_were_inspected() {
        Act act = Act.CLAIMS_OF_FORK;
        Snapshot pending = seen(act.given(), Mode.KEEP, Inspection.of(new Copy.Pending("a snapshot")));

        assertFalse(waiting(act, new Altered(pending).with(Storage.UNKNOWN).snapshot())
                .copies());
        assertTrue(waiting(act, pending).copies());
    }

    @ParameterizedTest
    @EnumSource(Act.class)
    void an_approval_ends_the_wait_for_a_copy_unless_it_answers_another_question(Act act) {
        Snapshot pending = seen(act.given(), Mode.KEEP, Inspection.of(new Copy.Pending("a snapshot")));

        assertEquals(
                act == Act.CLAIMS_OF_STALLED_START ? "KeepingCopy" : GOES_ON, verdict(act, approved(act, pending)));
    }

    /** Without the attempt the copy would look possible again, and the question would come and go. */
    @Test
    void while_it_asks_for_want_of_a_copy_it_goes_on_trying_to_make_one() {
        Act act = Act.REWIND;

        assertTrue(waiting(act, seen(act.given(), Mode.KEEP, NOT_KEPT)).copies());
        assertFalse(waiting(act, seen(act.given(), Mode.ASK, NOT_KEPT)).copies());
    }

    @Test
    void the_question_names_what_would_go_and_why() {
        var found = new Inspection(List.of("data-a", "data-b"), List.of(), Optional.empty(), NOT_KEPT.copy());

        AwaitDiscard waiting = waiting(Act.CLAIMS_OF_FORK, seen(Act.CLAIMS_OF_FORK.given(), Mode.KEEP, found));

        assertEquals(
                "Siaga would delete the Pods a, b and the PVCs data-a, data-b (why). No copy can be made: no room. To approve it, run kubectl siaga discard --approve "
                        + waiting.discard().id(),
                waiting.message());
    }

    @Test
    void an_approval_counts_for_no_other_members_epoch_or_act() {
        DiscardPolicy policy = approved(Act.REWIND, seen(Act.REWIND.given(), Mode.ASK, KEPT))
                .estate()
                .discard();

        for (Given other : List.of(
                Act.REWIND.given().observation(Given.led(1500, 900)),
                Act.REWIND.given().holder(BANDUNG, 3))) {
            assertEquals(
                    "AwaitingApproval",
                    verdict(
                            Act.REWIND,
                            new Altered(other.snapshot()).with(policy).snapshot()));
        }
        assertEquals(
                "AwaitingApproval",
                verdict(
                        Act.CLAIMS_OF_FORK,
                        new Altered(Act.REWIND.given().snapshot()).with(policy).snapshot()));
    }

    @Test
    void the_approval_of_a_clone_lasts_until_it_is_done() {
        DiscardPolicy policy = approved(Act.CLAIMS_OF_FORK, seen(Act.CLAIMS_OF_FORK.given(), Mode.ASK, KEPT))
                .estate()
                .discard();

        assertEquals(
                GOES_ON,
                verdict(
                        Act.CLONE_UNDER_WAY,
                        new Altered(Act.CLONE_UNDER_WAY.given().snapshot())
                                .with(policy)
                                .snapshot()));
    }

    @Test
    void a_city_that_has_nothing_of_its_own_follows_unasked_also_in_a_pause() {
        Given given = Act.REWIND.given().observation(Given.led(1000, 900)).paused();

        assertEquals(GOES_ON, verdict(Act.REWIND, seen(given, Mode.ASK, NOT_KEPT)));
    }

    @Test
    void a_member_of_the_old_primary_city_that_is_down_may_have_anything() {
        Given given = Act.REWIND.given().observation(Given.halfStandbyOf(JAKARTA, "a", "b"));

        assertEquals(
                List.of("b"),
                waiting(Act.REWIND, seen(given, Mode.ASK, KEPT)).discard().members());
    }

    private static Snapshot seen(Given given, Mode mode, Inspection found) {
        var storage = new Storage(
                Given.storage(found).inspections(),
                List.of(new Storage.WaitingRewind("a", "a-1", "no room", Optional.empty(), false)));
        return new Altered(given.snapshot())
                .with(new DiscardPolicy(mode, Optional.empty()))
                .with(storage)
                .snapshot();
    }

    private static Snapshot approved(Act act, Snapshot s) {
        return new Altered(s)
                .with(new DiscardPolicy(
                        s.estate().discard().mode(),
                        Discard.of(s, act.decision()).map(Discard::id)))
                .snapshot();
    }

    private static AwaitDiscard waiting(Act act, Snapshot s) {
        return assertInstanceOf(AwaitDiscard.class, DiscardGate.apply(s, act.decision()));
    }

    private static String verdict(Act act, Snapshot s) {
        FailoverDecision decided = DiscardGate.apply(s, act.decision());
        return decided.equals(act.decision()) ? GOES_ON : decided.reason().word();
    }
}
