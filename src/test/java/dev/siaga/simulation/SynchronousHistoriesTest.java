package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Estates whose commits wait for other cities: no history loses a write that somebody was told of. */
class SynchronousHistoriesTest {
    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        java.util.logging.Logger.getLogger("dev.siaga").setLevel(java.util.logging.Level.OFF);
    }

    @Test
    void fixed_histories_of_three_and_of_five_cities_hold_every_invariant() {
        hold(3, Estate.Commits.WAIT, LongStream.range(0, 40).boxed().toList());
        hold(3, Estate.Commits.WAIT_OR_DEGRADE, LongStream.range(40, 50).boxed().toList());
        hold(5, Estate.Commits.WAIT, LongStream.range(0, 5).boxed().toList());
    }

    /** Each found a fault that is fixed since. */
    @Test
    void histories_that_broke_once_hold_every_invariant() {
        List<Fault> foundWith = Fault.upTo(Fault.ETCD_FULL);
        Histories.hold(3, Estate.Commits.WAIT, List.of(17L, 29L, 30L, 1079L, 1197L), foundWith);
        Histories.hold(3, Estate.Commits.WAIT_OR_DEGRADE, List.of(30012947L), foundWith);
    }

    /** The winner's database was starting when its Patroni was to tell it for whom commits wait. */
    @Test
    void so_do_those_whose_winner_learns_late_for_whom_it_waits() {
        Histories.hold(3, Estate.Commits.WAIT, List.of(34089L, 39637L), Fault.upTo(Fault.BALANCER_LATE));
    }

    /** The winner is never promoted, and the city before it has begun a timeline of writes that nobody acknowledged. */
    @Test
    void and_one_in_which_the_city_with_most_has_left_the_estates_log() {
        Histories.hold(3, Estate.Commits.WAIT, List.of(400325L), Fault.upTo(Fault.BALANCER_LATE));
    }

    /** The old primary is cut off during its shutdown, and returns with diverged WAL as a standby of the target. */
    @Test
    void after_a_failed_switchover_the_old_primary_confirms_no_commit_that_it_lacks() {
        List<Fault> kinds = Histories.faults(
                "SWITCHOVER SWITCHOVER SWITCHOVER LINK_CUT REPLICATION_STALL OPERATOR_CRASH CITY_CUT_OFF API_DOWN");

        for (long seed : List.of(500521L, 500657L)) {
            var estate =
                    new SimEstate(seed, 2, Estate.Commits.WAIT, SimEngine.PATRONI_WITHOUT_AGENT, Mutant.NONE, null);

            assertEquals(Optional.empty(), History.play(seed, estate, kinds).broken());
        }
    }

    @Test
    void a_standby_disconnects_from_the_old_primary_before_it_follows_also_without_a_leader() {
        hold(3, Estate.Commits.WAIT_OR_DEGRADE, List.of(3020247L));
        hold(4, Estate.Commits.WAIT, List.of(3095569L));
    }

    /** Two failovers in a row, with {@code Promote} set. */
    @Test
    void a_policy_that_permits_a_loss_loses_nothing_while_the_cities_that_have_everything_can_take_over() {
        List<Fault> kinds = Histories.faults(
                "DISK_FULL PATRONI_WITHOUT_API API_SLOW API_FREEZE API_DOWN POSTGRES_CRASH POWER_CUT"
                        + " SWITCHOVER REPLAY_HELD OPERATOR_CRASH ADMISSION_LAG REPLICATION_CUT POLICY_RESTRAINED CITY_CUT_OFF");

        History.Result result = LongStream.rangeClosed(1, 500)
                .filter(seed -> new SimEstate(seed, 3, Estate.Commits.WAIT, Mutant.NONE, null).scenario.onRpoBreach()
                        == Estate.OnRpoBreach.PROMOTE)
                .mapToObj(seed -> History.play(seed, 3, Estate.Commits.WAIT, Mutant.NONE, kinds, null))
                .filter(played -> played.failovers() - played.switchovers() == 2)
                .findFirst()
                .orElseThrow();

        assertEquals(Optional.empty(), result.broken());

        assertEquals(0, result.lostWrites());
    }

    private static void hold(int cities, Estate.Commits commits, List<Long> seeds) {
        Histories.hold(cities, commits, seeds, SimEngine.PATRONI.faults());
    }

    @ParameterizedTest
    @CsvSource({
        "ONE_RECEIPT_TOO_FEW, 5, PATRONI, POWER_CUT CITY_CUT_OFF",
        "NO_REPLICA_RESTARTED, 1, PATRONI, BALANCER_LATE",
        "COMPARE_NEWER_RECORD, 241, PATRONI_WITHOUT_AGENT, OPERATOR_HELD_UP OPERATOR_HELD_UP CITY_CUT_OFF UNRELIABLE_NETWORK",
        "ANYONE_CONTENDS, 42, PATRONI, REPLICATION_CUT POWER_CUT CITY_CUT_OFF SWITCHOVER",
        "ONE_SEAL_TOO_FEW, 16, PATRONI, CITY_CUT_OFF LINK_CUT REPLICATION_CUT"
    })
    void a_broken_protocol_is_caught(Mutant mutant, long seed, SimEngine engine, String faults) {
        List<Fault> kinds = Histories.faults(faults);
        assertEquals(
                Optional.empty(),
                History.play(seed, new SimEstate(seed, 3, Estate.Commits.WAIT, engine, Mutant.NONE, null), kinds)
                        .broken());
        assertTrue(History.play(seed, new SimEstate(seed, 3, Estate.Commits.WAIT, engine, mutant, null), kinds)
                .broken()
                .filter(Witness.Violation.class::isInstance)
                .isPresent());
    }
}
