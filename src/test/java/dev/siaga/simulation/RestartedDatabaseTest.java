package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A database that starts again may show less WAL than it had. Its city must not win over one that has more. */
class RestartedDatabaseTest {
    static LongStream seeds() {
        return Histories.holdingOnBreach().limit(2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_standby_that_still_replays_its_wal_keeps_the_commits_that_only_it_has(long seed) {
        assertLosesNothing(standbyRestarts(seed, Mutant.NONE));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void they_are_lost_if_its_replayed_position_is_taken_for_all_that_it_has(long seed) {
        assertLoses(standbyRestarts(seed, Mutant.REPLAYED_IS_RECEIVED));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void an_old_primary_that_returns_first_on_an_older_volume_waits_for_the_other_cities(long seed) {
        assertLosesNothing(primaryReturnsFirst(seed, Mutant.NONE));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void commits_are_lost_if_it_is_trusted_by_its_name(long seed) {
        assertLoses(primaryReturnsFirst(seed, Mutant.OLDER_VOLUME_TRUSTED));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void a_primary_that_is_restored_while_its_permit_lasts_gives_primacy_up(long seed) {
        SimEstate estate = new SimEstate(seed, 3, Estate.Commits.WAIT, Mutant.NONE, null);
        SimCity old = Histories.inStep(estate);
        Timeline.End snapshot = snapshotBeforeMoreCommits(estate);

        old.members.forEach(member -> member.database.crash());
        Restarts.restore(old, snapshot);
        Histories.pass(estate, 60);

        assertLosesNothing(estate);
        assertTrue(estate.witness.decisions().contains("StepDown/OlderData"), estate.witness.decisions()::toString);
        assertNotEquals(old.city, estate.witness.holder().orElseThrow().city());
    }

    @ParameterizedTest
    @CsvSource({"ALONE, false", "ALONE, true", "WAIT, true"})
    void it_does_so_in_both_replication_modes_and_in_a_pause(Estate.Commits commits, boolean paused) {
        SimEstate estate = Histories.first(commits, SimEngine.PATRONI, Mutant.NONE, _ -> true);
        SimCity old = Histories.atRest(estate);
        Timeline.End snapshot = snapshotBeforeMoreCommits(estate);
        estate.cities.forEach(city -> estate.policyIn(city, estate.scenario.policy(Optional.empty(), paused, false)));
        Timeline.End before = estate.witness.accepting().getFirst().database.log;
        Histories.pass(estate, 5);

        old.members.forEach(member -> member.database.crash());
        Restarts.restore(old, snapshot);
        Histories.pass(estate, 60);

        Histories.assertDecided("StepDown/OlderData", estate);
        assertTrue(estate.witness.accepting().stream().noneMatch(member -> member.city == old));
        estate.cities.forEach(city -> estate.policyIn(city, estate.scenario.policy(Optional.empty(), false, false)));
        History.settle(estate, 300 * World.S, "no city went on");
        assertEquals(Optional.empty(), estate.world.failure());
        assertTrue(before.prefixOf(estate.witness.accepting().getFirst().database.log));
    }

    @ParameterizedTest
    @EnumSource(
            value = Estate.Commits.class,
            names = {"ALONE", "WAIT"})
    void a_primary_on_an_older_volume_does_not_go_on_after_the_quorum_lost_its_data(Estate.Commits commits) {
        SimEstate estate = Histories.first(commits, SimEngine.PATRONI, Mutant.NONE, _ -> true);
        SimCity old = Histories.atRest(estate);
        Timeline.End snapshot = snapshotBeforeMoreCommits(estate);

        Runnable wiped = Histories.strike(estate, Fault.QUORUM_WIPED, old);
        old.power(false);
        Restarts.restore(old, snapshot);
        Histories.pass(estate, 30);
        old.power(true);
        estate.etcd.down[old.index] = true;
        Histories.pass(estate, 30);
        wiped.run();
        Histories.pass(estate, 120);

        assertEquals(Optional.empty(), estate.world.failure());
        Histories.assertDecided("Hold/QuorumWiped", estate);
        assertEquals(1, estate.witness.wins.size());
    }

    /** One standby city alone has the last commits. It restarts just as the primary's city loses power. */
    private static SimEstate standbyRestarts(long seed, Mutant mutant) {
        SimEstate estate = new SimEstate(seed, 3, Estate.Commits.WAIT, mutant, null);
        SimCity old = Histories.inStep(estate);
        List<SimCity> others =
                estate.cities.stream().filter(city -> city != old).toList();
        estate.starved[others.getLast().index] = true;
        Histories.pass(estate, 1);

        old.power(false);
        Runnable heal = new Restarts(estate).slowReplay(others.getFirst()).orElseThrow();
        estate.starved[others.getLast().index] = false;
        Histories.pass(estate, 90);
        heal.run();
        old.power(true);
        return estate;
    }

    /** After an outage of all cities, the quorum and the old primary's city are back long before the other databases. */
    private static SimEstate primaryReturnsFirst(long seed, Mutant mutant) {
        SimEstate estate = new SimEstate(seed, 3, Estate.Commits.WAIT, mutant, null);
        SimCity old = Histories.inStep(estate);
        Timeline.End snapshot = snapshotBeforeMoreCommits(estate);

        estate.cities.forEach(city -> city.power(false));
        Restarts.restore(old, snapshot);
        Histories.pass(estate, 60);
        Arrays.fill(estate.etcd.down, false);
        old.power(true);
        Histories.pass(estate, 120);
        estate.cities.stream().filter(city -> city != old).forEach(city -> city.power(true));
        return estate;
    }

    private static Timeline.End snapshotBeforeMoreCommits(SimEstate estate) {
        Timeline.End snapshot = estate.witness.accepting().getFirst().database.log;
        Histories.pass(estate, 30);
        return snapshot;
    }

    private static void assertLosesNothing(SimEstate estate) {
        History.settle(estate, 300 * World.S, "no city went on");
        assertEquals(Optional.empty(), estate.world.failure());
        assertEquals(0, estate.witness.losses.writes);
    }

    private static void assertLoses(SimEstate estate) {
        String why = estate.world.failure().orElseThrow().getMessage();
        assertTrue(why.startsWith("I4:"), why);
    }
}
