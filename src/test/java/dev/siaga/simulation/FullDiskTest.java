package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Estate;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every disk of the primary's city is full, and stays so. In a random history each fault ends, so none shows an estate
 * that only waits for that.
 */
class FullDiskTest {
    private static final int SEEDS = 12;

    @ParameterizedTest
    @CsvSource({"3, ALONE", "3, WAIT", "5, WAIT"})
    void another_city_writes_without_a_human(int cities, Estate.Commits commits) {
        for (long seed = 1; seed <= SEEDS; seed++) {
            SimEstate estate = new SimEstate(seed, cities, commits, Mutant.NONE, null);
            if (estate.scenario.operatorsOnly()) {
                continue; // there any move counts as wrong
            }
            World world = estate.world;
            History.settle(estate, 60 * World.S, "the estate was not adopted");
            world.run(world.now() + 15 * World.S);
            Member primary = estate.witness.accepting().getFirst();

            primary.city.members.forEach(member -> member.database.diskFull = true);
            primary.database.crash();
            long full = world.now();
            while (estate.lastWrite <= full
                    && world.now() < full + estate.scenario.patience()
                    && world.failure().isEmpty()) {
                world.run(world.now() + World.S);
            }

            assertEquals(Optional.empty(), world.failure(), "seed " + seed);
            assertTrue(estate.lastWrite > full, "seed " + seed + ": no write was acknowledged any more");
        }
    }
}
