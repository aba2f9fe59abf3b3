package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.primacy.Replica;
import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * The primary's city loses power, and so does the city that takes over. Somebody restores the quorum from a backup of the
 * first epoch, and the first city is back. It knows of no later epoch than its own, and the operator of the third stands
 * still. Faults at random come to this once in thousands of histories.
 */
class RestoredQuorumTest {
    private static final long SEED = 1;

    @Test
    void a_city_that_returns_to_another_quorum_waits_for_what_the_others_know() {
        assertEquals(Optional.empty(), play(Mutant.NONE));
    }

    /** {@link Mutant#FORGET_QUORUM} */
    @Test
    void else_it_wins_an_epoch_that_another_one_had() {
        String why = play(Mutant.FORGET_QUORUM).orElseThrow().getMessage();

        assertTrue(why.startsWith("I3:") && why.contains("under which"), why);
    }

    private static Optional<Throwable> play(Mutant mutant) {
        SimEstate estate = new SimEstate(SEED, 3, Estate.Commits.ALONE, mutant, null);
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        estate.world.run(estate.world.now() + 15 * World.S);
        SimCity first = estate.witness.accepting().getFirst().city;
        Backups.Backup before = estate.etcd.backups.oldest();
        assertTrue(before.pairs().containsKey(Replica.KEY.holderKey()));

        first.power(false);
        next(estate).power(false);
        estate.world.run(estate.world.now() + 5 * World.S);
        estate.cities.forEach(city -> city.operators.forEach(operator -> operator.process.freeze()));
        estate.etcd.restore(before);
        first.power(true);
        estate.world.run(estate.world.now() + 30 * World.S);
        return estate.world.failure();
    }

    /** The next city that accepts writes. */
    private static SimCity next(SimEstate estate) {
        long end = estate.world.now() + 60 * World.S;
        while (estate.witness.accepting().isEmpty() && estate.world.now() < end) {
            estate.world.run(estate.world.now() + 50 * World.MS);
        }
        return estate.witness.accepting().getFirst().city;
    }

    @Test
    void an_older_volume_does_not_take_over_by_a_record_from_before_commits_waited() {
        Histories.hold(3, Estate.Commits.WAIT, List.of(2137L), SimEngine.PATRONI.faults());
    }
}
