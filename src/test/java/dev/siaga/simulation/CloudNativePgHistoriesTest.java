package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The same decisions, with a model of CloudNativePG and of the fencing agent. */
class CloudNativePgHistoriesTest {
    /** The faults that the seeds in this class were found with. */
    private static final List<Fault> WITHOUT_DRAINS = SimEngine.CLOUDNATIVEPG.faults().stream()
            .filter(fault -> fault != Fault.LOCAL_SWITCHOVER && fault != Fault.POD_DELETED)
            .toList();

    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        java.util.logging.Logger.getLogger("dev.siaga").setLevel(java.util.logging.Level.OFF);
    }

    @ParameterizedTest
    @EnumSource(Estate.Commits.class)
    void histories_hold_every_invariant(Estate.Commits commits) {
        for (long seed = 0; seed < 40; seed++) {
            assertHolds(seed, 3, commits);
        }
        for (long seed = 0; seed < 10; seed++) {
            assertHolds(seed, 2, commits);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # CloudNativePG has chosen another instance than the permit names
            260,   ALONE
            # the only instance is a fenced primary, and the others wait to hear what it has
            353,   WAIT
            603,   WAIT_OR_DEGRADE
            # the old primary starts in recovery, and sends its fork to a city that still follows it
            7522,  ALONE
            18431, WAIT_OR_DEGRADE
            # the quorum is restored to before the adoption, and its heartbeats know of no epoch
            5000,  ALONE
            """)
    void a_history_that_needs_a_rule_of_its_own_holds(long seed, Estate.Commits commits) {
        assertHolds(seed, 3, commits);
    }

    @ParameterizedTest
    @EnumSource(
            value = Mutant.class,
            names = {"NO_AGENT", "AGENT_WITHOUT_TIMEOUT"})
    void a_broken_agent_is_caught(Mutant mutant) {
        List<Fault> faults = Histories.faults("CITY_CUT_OFF API_DOWN");

        long seed = LongStream.range(0, 40)
                .filter(one ->
                        broken(one, 3, Estate.Commits.ALONE, mutant, faults).isPresent())
                .findFirst()
                .orElseThrow();

        assertEquals(Optional.empty(), broken(seed, 3, Estate.Commits.ALONE, Mutant.NONE, faults));
        assertInstanceOf(
                Witness.Violation.class,
                broken(seed, 3, Estate.Commits.ALONE, mutant, faults).orElseThrow());
    }

    private static void assertHolds(long seed, int cities, Estate.Commits commits) {
        List<Fault> faults = WITHOUT_DRAINS;
        assertEquals(
                Optional.empty(),
                broken(seed, cities, commits, Mutant.NONE, faults),
                Replay.command(seed, cities, commits, SimEngine.CLOUDNATIVEPG, Mutant.NONE, faults));
    }

    private static Optional<Throwable> broken(
            long seed, int cities, Estate.Commits commits, Mutant mutant, List<Fault> faults) {
        return History.play(seed, new SimEstate(seed, cities, commits, SimEngine.CLOUDNATIVEPG, mutant, null), faults)
                .broken();
    }

    /** Three cities begin a timeline of the same number, and the first one is primary for only 12 ms. */
    @Test
    void a_loss_is_not_counted_from_a_fork_of_another_timeline_with_the_same_number() {
        assertHolds(1076);
    }

    @Test
    void a_switchover_promotes_no_member_with_less_wal_if_its_own_one_fails() {
        assertHolds(8778);
    }

    @Test
    void a_city_that_wins_again_counts_no_loss_from_a_poll_before_its_fence() {
        assertHolds(16594);
    }

    @Test
    void a_primary_that_was_fenced_in_a_switchover_confirms_no_commit_that_it_lacks() {
        assertEquals(
                Optional.empty(),
                broken(2003931, 2, Estate.Commits.WAIT_OR_DEGRADE, Mutant.NONE, SimEngine.CLOUDNATIVEPG.faults()));
    }

    @Test
    void a_city_whose_designated_primary_never_starts_after_a_failover_is_cloned_again() {
        assertEquals(
                Optional.empty(),
                broken(3062184, 3, Estate.Commits.ALONE, Mutant.NONE, SimEngine.CLOUDNATIVEPG.faults()));
    }

    private static void assertHolds(long seed) {
        SimEngine engine = SimEngine.CLOUDNATIVEPG;
        var estate = new SimEstate(seed, 3, Estate.Commits.ALONE, engine, Mutant.NONE, null);

        assertEquals(
                Optional.empty(), History.play(seed, estate, WITHOUT_DRAINS).broken());
    }
}
