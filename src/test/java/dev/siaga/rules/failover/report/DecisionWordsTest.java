package dev.siaga.rules.failover.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.simulation.Actions;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The words that users read of a decision, and what follows from each reason. */
class DecisionWordsTest {
    @Test
    void the_status_describes_every_action_there_is() throws NoSuchMethodException {
        String described = FailoverPolicyStatus.Decision.class
                .getMethod("action")
                .getAnnotation(JsonPropertyDescription.class)
                .value();
        Set<String> named = new TreeSet<>(Arrays.asList(described
                .replace("The act: ", "")
                .replace(" or ", ", ")
                .replace(".", "")
                .split(", ")));

        Set<String> all = new TreeSet<>(Actions.all());
        assertEquals(all, named);
    }

    @Test
    void a_city_that_cannot_be_observed_says_why() {
        Snapshot blind = Given.in(Given.JAKARTA)
                .observation(new Observation.Missing("not polled yet"))
                .snapshot();

        assertEquals(
                "this city's Patroni can't be observed: not polled yet",
                FailoverDecider.decide(blind).message());
    }

    @Test
    void phase_and_trace_stage_follow_from_the_state() {
        assertShown("Primary", Optional.empty(), Given.in(Given.JAKARTA));
        assertShown("Standby", Optional.empty(), Given.in(Given.BANDUNG));
        assertShown(
                "Primary",
                Optional.of(TraceStage.CUT_OFF),
                Given.in(Given.JAKARTA).quorumLost());
        assertShown(
                "ReadOnly",
                Optional.of(TraceStage.CUT_OFF),
                Given.in(Given.BANDUNG).quorumLost());
        assertShown(
                "AwaitingFence",
                Optional.of(TraceStage.AWAIT_FENCE),
                Given.in(Given.BANDUNG).holderGone(Duration.ZERO));
        assertShown(
                "ReadOnly",
                Optional.of(TraceStage.CHOOSE),
                Given.in(Given.SURABAYA).holderGone(Given.GRACE));
        assertShown(
                "Primary",
                Optional.of(TraceStage.DATABASE_DOWN),
                Given.in(Given.JAKARTA).observation(Given.down(Duration.ZERO)));
    }

    @Test
    void a_decision_that_leaves_the_state_shows_where_it_leads() {
        assertShown(
                "Promoting",
                Optional.of(TraceStage.ELECT),
                Given.in(Given.BANDUNG).holderGone(Given.GRACE));
        assertShown(
                "Paused",
                Optional.of(TraceStage.CHOOSE),
                Given.in(Given.BANDUNG).holderGone(Given.GRACE).paused());
    }

    @Test
    void a_city_that_has_just_won_is_promoting_until_its_primary_is_seen() {
        Snapshot waiting =
                Given.in(Given.JAKARTA).observation(Given.down(Duration.ZERO)).snapshot();
        assertEquals(Optional.of(TraceStage.PROMOTE), TraceStage.of(FailoverDecider.evaluate(waiting), true));
    }

    @Test
    void a_reason_says_whether_it_is_a_warning_and_whether_another_city_acts_next() {
        assertTrue(new Hold(Reason.YIELDING, "").awaitsAnother());
        assertFalse(new Hold(Reason.NO_CANDIDATE, "").awaitsAnother());
        assertTrue(Reason.NO_CANDIDATE.warning());
        assertFalse(Reason.FOLLOWING.warning());
    }

    private static void assertShown(String phase, Optional<TraceStage> stage, Given given) {
        RuleResult result = FailoverDecider.evaluate(given.snapshot());
        assertEquals(phase, PolicyPhase.of(given.snapshot(), result));
        assertEquals(stage, TraceStage.of(result, false));
    }
}
