package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.assertDecided;
import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A synchronous primary that stops cleanly, or that nobody can reach, is replaced without a loss and without a human. */
class SynchronousHandOverTest {
    @ParameterizedTest
    @CsvSource({"LOCAL_SWITCHOVER, 2", "LOCAL_SWITCHOVER, 3", "POD_DELETED, 2", "POD_DELETED, 3"})
    void a_member_of_the_same_city_takes_over_within_seconds(Fault fault, int members) {
        SimEstate estate = Histories.first(
                Estate.Commits.WAIT, SimEngine.PATRONI, Mutant.NONE, drawn -> drawn.members() == members);
        SimCity city = Histories.inStep(estate);
        pass(estate, 30);

        Member old = estate.witness.accepting().getFirst();
        strike(estate, fault, city);
        String candidate = city.kube.candidate;
        while (old.database.state == Postgres.State.STOPPING) {
            pass(estate, 1); // one shutdown in twenty takes long
        }
        pass(estate, 8);

        assertEquals(Optional.empty(), estate.world.failure());
        assertTrue(estate.world.now() - estate.lastWrite < World.S, "commits are acknowledged again");
        Member primary = estate.witness.accepting().getFirst();
        assertEquals(city, primary.city);
        assertTrue(candidate.isEmpty() || candidate.equals(primary.name), primary.name);
        assertEquals(0, estate.witness.losses.writes);
    }

    @ParameterizedTest
    @EnumSource
    void a_city_that_no_standby_can_reach_hands_over(SimEngine engine) {
        SimEstate estate = Histories.first(Estate.Commits.WAIT, engine, Mutant.NONE, _ -> true);
        SimCity old = Histories.inStep(estate);
        pass(estate, 30);

        strike(estate, Fault.BALANCER_DOWN, old);
        pass(estate, 10);
        // Only until commits return: a slow restart of the new primary may cause another failover later.
        for (int second = 0; second < 110 && estate.world.now() - estate.lastWrite > World.S; second++) {
            pass(estate, 1);
        }

        assertDecided("StepDown/PrimaryUnreachable", estate);
        assertReplacedWithoutLoss(estate, old);
    }

    @Test
    void wal_that_was_never_acknowledged_does_not_count_against_the_rpo() {
        SimEstate estate = Histories.first(Estate.Commits.WAIT, SimEngine.PATRONI, Mutant.NONE, _ -> true);
        SimCity old = Histories.inStep(estate);

        Arrays.fill(estate.starved, true);
        pass(estate, 40);
        old.power(false);
        Arrays.fill(estate.starved, false);
        pass(estate, 60);

        assertReplacedWithoutLoss(estate, old);
    }

    private static void assertReplacedWithoutLoss(SimEstate estate, SimCity old) {
        assertEquals(Optional.empty(), estate.world.failure());
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
        assertTrue(estate.world.now() - estate.lastWrite < 2 * World.S, "commits are acknowledged again");
        assertEquals(0, estate.witness.losses.writes);
    }

    @Test
    void an_unfinished_switchover_of_patroni_gets_another_candidate_if_its_own_lacks_wal() {
        Histories.hold(3, Estate.Commits.WAIT, List.of(10201L), SimEngine.PATRONI.faults());
        Histories.hold(3, Estate.Commits.WAIT_OR_DEGRADE, List.of(8459L), SimEngine.PATRONI.faults());
    }
}
