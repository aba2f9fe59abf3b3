package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One history: an estate comes under Siaga's care, faults strike and heal, and it must come to rest again. */
final class History {
    /** How it ended. {@code broken} says which invariant it broke, and how. */
    record Result(
            long seed,
            long steps,
            long nanos,
            Map<Fault, Integer> faults,
            TreeSet<String> decisions,
            long digest,
            int failovers,
            int switchovers,
            int lostWrites,
            long writes,
            Optional<Throwable> broken) {}

    private History() {}

    static Result play(long seed, int cities, Mutant mutant, List<Fault> kinds, Consumer<String> trace) {
        return play(seed, cities, Estate.Commits.ALONE, mutant, kinds, trace);
    }

    static Result play(
            long seed, int cities, Estate.Commits commits, Mutant mutant, List<Fault> kinds, Consumer<String> trace) {
        return play(seed, new SimEstate(seed, cities, commits, mutant, trace), kinds);
    }

    static Result play(long seed, SimEstate estate, List<Fault> kinds) {
        World world = estate.world;
        Faults faults = new Faults(estate, kinds);
        long adopted = settle(estate, 60 * World.S, "the estate was not adopted");
        if (world.failure().isEmpty()) {
            long troubled = world.between(20 * World.S, 90 * World.S);
            faults.plan(troubled);
            while (world.now() < adopted + troubled
                    && !faults.past()
                    && world.failure().isEmpty()) {
                world.run(world.now() + World.S);
            }
            faults.end();
            while (!faults.past() && world.failure().isEmpty()) {
                world.run(world.now() + World.S);
            }
            // CloudNativePG restarts each new primary, and fails over inside the city if that start is slow.
            long restarts = estate.cloudNativePg() ? 4 * estate.slowness : 0;
            settle(
                    estate,
                    estate.scenario.patience() + restarts,
                    "I6",
                    faults.hits().containsKey(Fault.OLDER_VOLUME)
                            || faults.hits().containsKey(Fault.EMPTY_DATABASE));
        }
        return new Result(
                seed,
                world.steps(),
                world.now(),
                faults.hits(),
                estate.witness.decisions(),
                estate.witness.digest,
                estate.witness.failovers,
                estate.witness.switchovers,
                estate.witness.losses.writes,
                estate.writes,
                world.failure());
    }

    /**
     * An older volume or an empty database loses the primary's writes for good, so that fault never heals. Siaga then promotes nobody, and says
     * so, unless it can prove which member has every acknowledged write.
     */
    private static boolean waitsForHuman(SimEstate estate) {
        return estate.witness.holder().isEmpty()
                && Stream.of("Hold/RecoveryPointExceeded", "Hold/QuorumWiped")
                        .anyMatch(estate.witness.decisions()::contains);
    }

    /** Goes on until the estate has been at rest at two looks in a row. */
    static long settle(SimEstate estate, long within, String otherwise) {
        return settle(estate, within, otherwise, false);
    }

    private static long settle(SimEstate estate, long within, String otherwise, boolean dataLost) {
        World world = estate.world;
        long deadline = world.now() + within;
        int rested = 0;
        while (world.failure().isEmpty() && rested < 2) {
            if (world.now() > deadline) {
                if (!dataLost || !waitsForHuman(estate)) {
                    estate.witness.violated(
                            otherwise + ": " + estate.unsettled().orElse("it did not stay at rest"));
                }
                break;
            }
            world.run(world.now() + World.S);
            rested = estate.unsettled().isEmpty() ? rested + 1 : 0;
        }
        return world.now();
    }
}
