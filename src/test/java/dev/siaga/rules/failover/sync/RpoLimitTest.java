package dev.siaga.rules.failover.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.QuorumSilence;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.RpoBudget;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jakarta is primary, and the quorum doesn't answer. Its permit lasts 6 s, and commits must stop 5.5 s after a renewal. */
class RpoLimitTest {
    private static final Duration SILENT = Duration.ofSeconds(3);
    private static final List<String> LEADERS = List.of("bandung-0", "surabaya-0");

    @Test
    void nothing_is_done_before_the_time_is_up() {
        assertEquals(Optional.empty(), decide(renewedBefore(5_400), SILENT, LEADERS));
    }

    @Test
    void nor_when_only_the_operator_or_its_api_server_was_away() {
        assertEquals(Optional.empty(), decide(renewedBefore(5_900), Duration.ZERO, LEADERS));
    }

    @Test
    void nor_in_a_dry_run() {
        assertEquals(Optional.empty(), decide(renewedBefore(5_900).dryRun(), SILENT, LEADERS));
    }

    @Test
    void commits_wait_for_one_other_city() {
        assertEquals("ANY 1 (\"bandung-0\", \"surabaya-0\")", names(decide(renewedBefore(5_500), SILENT, LEADERS)));
    }

    @Test
    void never_for_a_name_that_a_member_of_this_city_has() {
        assertEquals(
                "ANY 1 (\"siaga-no-standby\")",
                names(decide(renewedBefore(5_500), SILENT, List.of("member-1", "member-1"))));
    }

    @ParameterizedTest
    @CsvSource({"'ANY 1 (replica)', false", ", true"})
    void the_primary_stops_where_somebody_else_decides_whom_commits_wait_for(String names, boolean overwritten) {
        var theirs = new Observation.SyncStandbyNames(Optional.ofNullable(names), false, overwritten, Optional.empty());
        Given given = renewedBefore(5_500).observation(SynchronousGiven.lookAwaiting(Given.primary(), theirs));

        assertInstanceOf(
                FailoverDecision.StepDown.class, decide(given, SILENT, LEADERS).orElseThrow());
    }

    @Test
    void a_primary_is_stopped_as_soon_as_its_permit_has_expired() {
        assertInstanceOf(
                FailoverDecision.StepDown.class,
                decide(renewedBefore(6_000), SILENT, LEADERS).orElseThrow());
        assertEquals(Optional.empty(), decide(renewedBefore(6_000).observation(Given.readOnly()), SILENT, LEADERS));
    }

    @ParameterizedTest
    @CsvSource({
        "15, 3, 2, 10, PT5.5S, PT2S,",
        "6, 1, 1, 10, PT5S, PT2.5S,",
        "15, 3, 2, 60, PT13S, PT44.5S,",
        "15, 3, 2, 5, PT4.5S, PT0S, PT8S"
    })
    void the_rpo_is_divided_between_the_partition_and_the_lag(
            int lease, int renewEvery, int margin, int rpo, Duration limitAfter, Duration lag, Duration needed) {
        Timing t = Given.TIMING;
        RpoBudget budget = RpoBudget.of(new Timing(
                Duration.ofSeconds(lease),
                Duration.ofSeconds(renewEvery),
                Duration.ofSeconds(margin),
                t.lock(),
                false,
                t.stopMargin(),
                t.databaseDownAfter(),
                t.recoveryTime(),
                Duration.ofSeconds(rpo),
                t.coolDown()));

        assertEquals(
                List.of(limitAfter, lag, Optional.ofNullable(needed)),
                List.of(budget.limitAfter(), budget.lag(), budget.needed()));
    }

    private static Given renewedBefore(long millis) {
        return Given.in(Given.JAKARTA)
                .quorumLost()
                .permit(new Permit.Primary(1, Given.NOW.minusMillis(millis).plus(Given.TIMING.permit())));
    }

    private static Optional<FailoverDecision> decide(Given given, Duration silent, List<String> leaders) {
        return Optional.of(FailoverDecider.decide(new Altered(given.snapshot())
                        .with(new QuorumSilence(silent, leaders))
                        .snapshot()))
                .filter(decision -> decision.reason() == Reason.RPO_LIMIT);
    }

    private static String names(Optional<FailoverDecision> decision) {
        return assertInstanceOf(FailoverDecision.SetSyncStandbyNames.class, decision.orElseThrow())
                .names()
                .orElseThrow();
    }
}
