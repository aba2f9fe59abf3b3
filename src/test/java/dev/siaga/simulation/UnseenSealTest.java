package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * The primary's city is cut off while its operator stands still. Another city is told to receive nothing any more, and its Patroni, whose API server is slow, doesn't know yet. Both
 * others say what they have; then the way to that city is open again, for a moment.
 */
class UnseenSealTest {
    /** Whether a commit falls into that moment depends on the seed. */
    private static final int SEEDS = 30;

    @Test
    void who_has_not_seen_its_patroni_stop_receiving_does_not_say_so() {
        assertEquals(Optional.empty(), firstFailure(Mutant.NONE));
    }

    /** {@link Mutant#SEAL_UNSEEN} */
    @Test
    void else_a_write_is_acknowledged_that_nobody_counts_on() {
        String why = firstFailure(Mutant.SEAL_UNSEEN).orElseThrow().getMessage();
        assertTrue(why.startsWith("I1:") || why.startsWith("I4:"), why);
    }

    private static Optional<Throwable> firstFailure(Mutant mutant) {
        return Histories.holdingOnBreach()
                .limit(SEEDS)
                .mapToObj(seed -> play(seed, mutant))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Throwable> play(long seed, Mutant mutant) {
        SimEstate estate = new SimEstate(seed, 3, Estate.Commits.WAIT, mutant, null);
        SimCity old = Histories.inStep(estate);
        SimCity slow = estate.cities.get((old.index + 1) % 3);
        Set<SimCity> told = new HashSet<>();
        estate.witness.moments = (what, city) -> {
            if (what.equals("TellSeal") && told.add(city) && told.size() == 2) {
                estate.network.mend(old.index, slow.index);
                estate.network.mend(slow.index, old.index);
            }
        };
        old.operators.forEach(operator -> operator.process.freeze());
        slow.kube.slow = true;
        for (SimCity city : estate.cities) {
            if (city != old) {
                estate.network.cut(old.index, city.index);
                estate.network.cut(city.index, old.index);
            }
        }
        estate.world.run(estate.world.now() + 40 * World.S);
        assertFalse(told.isEmpty());
        return estate.world.failure();
    }
}
