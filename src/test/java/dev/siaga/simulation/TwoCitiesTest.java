package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Two or four cities, and a witness. */
class TwoCitiesTest {
    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        java.util.logging.Logger.getLogger("dev.siaga").setLevel(java.util.logging.Level.OFF);
    }

    @ParameterizedTest
    @EnumSource(Estate.Commits.class)
    void histories_hold_every_invariant(Estate.Commits commits) {
        Histories.hold(2, commits, LongStream.range(0, 40).boxed().toList(), SimEngine.PATRONI.faults());
        Histories.hold(4, commits, LongStream.range(0, 8).boxed().toList(), SimEngine.PATRONI.faults());
    }

    @ParameterizedTest
    @EnumSource(Estate.Commits.class)
    void the_primary_stays_if_only_the_link_between_the_cities_fails(Estate.Commits commits) {
        SimEstate estate = settled(commits, Mutant.NONE);
        var holder = estate.witness.holder();

        estate.network.cut(0, 1);
        estate.network.cut(1, 0);
        Histories.pass(estate, 120);

        assertEquals(Optional.empty(), estate.world.failure());
        assertEquals(holder, estate.witness.holder());
    }

    @ParameterizedTest
    @CsvSource({"ALONE, true", "WAIT, false", "WAIT_OR_DEGRADE, true"})
    void after_a_failover_the_policy_decides_whether_one_city_writes_alone(Estate.Commits commits, boolean writes) {
        SimEstate estate = settled(commits, Mutant.NONE);
        SimCity old = estate.witness.accepting().getFirst().city;

        old.power(false);
        Histories.pass(estate, 120);

        assertEquals(Optional.empty(), estate.world.failure());
        assertNotEquals(old.city, estate.witness.holder().orElseThrow().city());
        assertEquals(writes, estate.world.now() - estate.lastWrite < 3 * World.S);
    }

    @Test
    void a_standby_that_has_fallen_behind_by_more_than_the_rpo_is_not_promoted() {
        SimEstate estate = degradeAndLosePrimary(Mutant.NONE, 100);

        assertEquals(Optional.empty(), estate.world.failure());
        assertEquals(Optional.empty(), estate.witness.holder());
        assertTrue(estate.witness.decisions().contains("Hold/RecoveryPointExceeded"));
    }

    @Test
    void within_the_rpo_it_is_promoted_as_in_an_asynchronous_estate() {
        SimEstate estate = degradeAndLosePrimary(Mutant.NONE, 30);

        assertEquals(Optional.empty(), estate.world.failure());
        assertTrue(estate.witness.decisions().contains("Contend/HolderLost"));
        assertFalse(estate.witness.decisions().contains("Contend/HolderSealed"));
    }

    @Test
    void to_degrade_without_the_quorum_is_caught() {
        assertInstanceOf(
                Witness.Violation.class,
                degradeAndLosePrimary(Mutant.DEGRADE_UNRECORDED, 30)
                        .world
                        .failure()
                        .orElseThrow());
    }

    @ParameterizedTest
    @EnumSource(names = {"PATRONI", "CLOUDNATIVEPG"})
    void an_old_primary_with_diverged_wal_confirms_no_commit_before_it_is_rewound(SimEngine engine) {
        SimEstate estate = returnWithDivergedWal(engine, Mutant.NONE);

        assertEquals(Optional.empty(), estate.world.failure());
        assertTrue(estate.world.now() - estate.lastWrite < 3 * World.S);
    }

    @Test
    void to_follow_with_diverged_wal_while_commits_wait_for_it_is_caught() {
        Histories.assertBreaks("I4", returnWithDivergedWal(SimEngine.PATRONI, Mutant.DIVERGED_STANDBY_COUNTED));
    }

    /** The new primary's first commits wait for the only other city, which has written further on the old timeline. */
    private static SimEstate returnWithDivergedWal(SimEngine engine, Mutant mutant) {
        SimEstate estate = settled(Estate.Commits.WAIT, engine, mutant);
        SimCity old = estate.witness.accepting().getFirst().city;
        Arrays.fill(estate.starved, true);
        Histories.pass(estate, 3);
        old.power(false);
        Arrays.fill(estate.starved, false);
        Histories.pass(estate, 60);
        old.power(true);
        Histories.pass(estate, 120);
        return estate;
    }

    /** Patroni starts the member once a second, and each poll came just after a start. */
    @Test
    void a_member_that_fails_at_the_rate_of_the_polls_is_cloned_again() {
        History.Result result =
                History.play(10546, 2, Estate.Commits.ALONE, Mutant.NONE, SimEngine.PATRONI.faults(), _ -> {});

        assertEquals(Optional.empty(), result.broken());
    }

    private static SimEstate degradeAndLosePrimary(Mutant mutant, int secondsWithoutReplication) {
        SimEstate estate = settled(Estate.Commits.WAIT_OR_DEGRADE, mutant);
        SimCity old = estate.witness.accepting().getFirst().city;
        Arrays.fill(estate.starved, true);
        Histories.pass(estate, secondsWithoutReplication);
        old.power(false);
        Histories.pass(estate, 120);
        return estate;
    }

    /** Of a policy that permits no loss beyond an rpo of one minute. */
    private static SimEstate settled(Estate.Commits commits, Mutant mutant) {
        return settled(commits, SimEngine.PATRONI, mutant);
    }

    private static SimEstate settled(Estate.Commits commits, SimEngine engine, Mutant mutant) {
        SimEstate estate = LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> new SimEstate(seed, 2, commits, engine, mutant, null))
                .filter(drawn -> drawn.scenario.onRpoBreach() == Estate.OnRpoBreach.HOLD
                        && drawn.scenario.timing().recoveryPoint().toMinutes() == 1)
                .findFirst()
                .orElseThrow();
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        Histories.pass(estate, 60);
        return estate;
    }
}
