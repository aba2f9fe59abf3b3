package dev.siaga.incident.cause;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.KEY;
import static dev.siaga.estate.GivenEstate.epoch;
import static dev.siaga.estate.GivenEstate.heard;
import static dev.siaga.estate.GivenEstate.holder;
import static dev.siaga.estate.GivenEstate.silent;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.SynchronousEstate;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.incident.Situation;
import dev.siaga.rules.words.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** In Jakarta, while Bandung holds epoch 4, or held it. */
class EstateCausesTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Duration LONG = Duration.ofSeconds(10);
    private static final Optional<String> NAMES = Optional.of("ANY 1 (bandung-0)");
    private static final FailoverDecision FOLLOWING = new Hold(Reason.FOLLOWING, "standby of bandung");
    private static final FailoverDecision BREACH =
            new Hold(Reason.RECOVERY_POINT_EXCEEDED, "the best candidate is 9000 bytes behind: set onRpoBreach");

    private final EstateState served = heard(Map.of("holder", holder(BANDUNG, 4), "epoch", epoch(BANDUNG, 4)));
    private final EstateState vacant = heard(Map.of("epoch", epoch(BANDUNG, 4)));

    EstateCausesTest() {
        vacant.permitSeen(new Permit.Standby(4));
    }

    @Test
    void an_estate_that_is_served_has_none() {
        assertEquals(Optional.empty(), EstateCauses.quorum(KEY, seen(served)));
        assertEquals(Optional.empty(), EstateCauses.fence(KEY, seen(served)));
        assertEquals(Optional.empty(), EstateCauses.held(KEY, seen(served), FOLLOWING));
    }

    @Test
    void commits_that_wait_for_cities_that_receive_nothing_call_a_human() {
        EstateState waiting = primary(SynchronousEstate.on(OperatorClock.SYSTEM));

        assertEquals(
                Optional.empty(),
                EstateCauses.commits(KEY, SynchronousEstate.lacking(waiting, Duration.ofSeconds(9), NAMES)));
        Cause cause = EstateCauses.commits(KEY, SynchronousEstate.lacking(waiting, LONG, NAMES))
                .orElseThrow();

        assertEquals(Severity.SEV1, cause.severity());
        assertEquals("Commits of orders wait: too few cities receive them", cause.title());
        assertEquals(EstateCauses.commitsKey(KEY, seen(waiting)), cause.key());
    }

    @Test
    void commits_that_wait_for_nobody_because_the_policy_wants_it_are_told() {
        EstateState degrading = primary(SynchronousEstate.degrading());

        Cause cause = EstateCauses.commits(KEY, SynchronousEstate.lacking(degrading, LONG, Optional.empty()))
                .orElseThrow();

        assertEquals(Severity.SEV3, cause.severity());
        assertEquals("A failover of orders may lose writes", cause.title());
    }

    private static EstateState primary(EstateState estate) {
        GivenEstate.hears(estate, Map.of("holder", holder(JAKARTA, 4), "epoch", epoch(JAKARTA, 4)));
        return estate;
    }

    @Test
    void a_quorum_that_does_not_answer_is_told_in_its_own_words_with_what_to_do() {
        silent(served, "etcd: context deadline exceeded");

        Cause cause = EstateCauses.quorum(KEY, seen(served)).orElseThrow();

        assertEquals("quorum/jakarta/orders", cause.key());
        assertEquals(EstateCauses.quorumKey(KEY, seen(served)), cause.key());
        assertEquals(Severity.SEV1, cause.severity());
        assertEquals(Optional.of(Situation.TWO_OF_THREE_CITIES_DOWN), cause.situation());
        assertEquals(new Affected(List.of("jakarta"), List.of(), List.of("orders")), cause.affected());
        assertTrue(cause.summary().startsWith("etcd: context deadline exceeded. "), cause.summary());
        assertTrue(cause.summary().contains("at least 2 of the 3 cities"), cause.summary());
    }

    @Test
    void a_fence_that_cannot_be_relied_on_is_told_with_the_remedy() {
        served.permitSeen(new Permit.Standby(4));
        served.guard().seen(Optional.of("the admission policy is missing: apply config/admission"));

        Cause cause = EstateCauses.fence(KEY, seen(served)).orElseThrow();

        assertEquals("fence/jakarta/orders", cause.key());
        assertEquals(Severity.SEV3, cause.severity());
        assertTrue(cause.summary().startsWith("the admission policy is missing: apply config/admission. "));
    }

    @Test
    void data_that_are_made_anew_after_a_fork_are_no_incident_of_the_fence() {
        served.permitSeen(new Permit.Recloning(4, NOON));

        assertTrue(seen(served).ineligibleReason().isPresent());
        assertEquals(Optional.empty(), EstateCauses.fence(KEY, seen(served)));
    }

    @Test
    void a_failover_that_would_lose_too_much_is_held_for_a_human() {
        Cause cause = EstateCauses.held(KEY, seen(vacant), BREACH).orElseThrow();

        assertEquals("held/orders/4", cause.key());
        assertEquals(Severity.SEV1, cause.severity());
        assertTrue(cause.shared(), "every city decides so");
        assertEquals(List.of("jakarta", "bandung", "surabaya"), cause.affected().cities());
        assertTrue(cause.summary().startsWith("the best candidate is 9000 bytes behind: set onRpoBreach"));
    }

    @Test
    void one_without_a_candidate_may_pass_by_itself() {
        FailoverDecision nobody = new Hold(Reason.NO_CANDIDATE, "no reachable city has a healthy database");

        assertEquals(
                "held/orders/4",
                EstateCauses.held(KEY, seen(vacant), nobody).orElseThrow().key());
    }

    @Test
    void whoever_takes_over_ends_what_held_the_epoch_before() {
        EstateState next = heard(Map.of("holder", holder(BANDUNG, 5), "epoch", epoch(BANDUNG, 5)));

        assertEquals(List.of("held/orders/4"), EstateCauses.heldKeys(KEY, seen(next)));
        assertEquals(Optional.empty(), EstateCauses.held(KEY, seen(next), FOLLOWING));
    }

    @Test
    void a_quorum_that_lost_its_data_is_held_for_a_human_under_the_epoch_that_the_cities_remember() {
        EstateState wiped = heard(Map.of());
        wiped.permitSeen(new Permit.Standby(4));
        FailoverDecision wait = new Hold(Reason.QUORUM_WIPED, "the quorum lost data: waiting for [bandung]");

        Cause cause = EstateCauses.held(KEY, seen(wiped), wait).orElseThrow();

        assertEquals("held/orders/4", cause.key());
        assertEquals(List.of(cause.key()), EstateCauses.heldKeys(KEY, seen(wiped)));
        assertEquals(Severity.SEV1, cause.severity());
        assertTrue(cause.summary().startsWith("the quorum lost data: waiting for [bandung]. "), cause.summary());
    }

    @Test
    void an_estate_that_cannot_be_adopted_is_told_without_alarm() {
        FailoverDecision two = new Hold(Reason.TWO_PRIMARIES, "[jakarta, bandung] each run a primary");

        Cause cause = EstateCauses.held(KEY, seen(heard(Map.of())), two).orElseThrow();

        assertEquals("held/orders/0", cause.key());
        assertEquals(Severity.SEV3, cause.severity());
    }

    @Test
    void an_estate_whose_primary_city_has_lost_its_policy_is_an_alarm() {
        Snapshot seen = retired().snapshot();

        Cause cause = EstateCauses.held(KEY, seen, FailoverDecider.decide(seen)).orElseThrow();

        assertEquals(Severity.SEV2, cause.severity());
        assertEquals("orders has lost its fence", cause.title());
    }

    @Test
    void but_not_for_a_city_whose_own_policy_was_just_applied_again() {
        Snapshot seen = retired().permit(new Permit.Absent()).snapshot();

        Cause cause = EstateCauses.held(KEY, seen, FailoverDecider.decide(seen)).orElseThrow();

        assertEquals(Severity.SEV3, cause.severity());
    }

    private static Given retired() {
        return Given.in(BANDUNG)
                .vacantFor(LONG)
                .record(Given.record(1, JAKARTA).retire())
                .without(JAKARTA);
    }

    @Test
    void a_holder_whose_database_is_back_ends_what_was_told_of_its_own_epoch() {
        EstateState own = heard(Map.of("holder", holder(JAKARTA, 5), "epoch", epoch(JAKARTA, 5)));

        assertEquals(List.of("held/orders/4", "held/orders/5"), EstateCauses.heldKeys(KEY, seen(own)));
    }

    @Test
    void without_a_quorum_nobody_knows_whether_a_failover_is_held() {
        silent(vacant, "no answer");

        assertEquals(List.of(), EstateCauses.heldKeys(KEY, seen(vacant)));
        assertEquals(Optional.empty(), EstateCauses.held(KEY, seen(vacant), BREACH));
    }

    private static Snapshot seen(EstateState estate) {
        return estate.snapshot(NOON);
    }
}
