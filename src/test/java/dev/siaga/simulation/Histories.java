package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Plays seeds for a test, and says of each that breaks how to play it again. */
final class Histories {
    private Histories() {}

    /** The faults of these names, with blanks between them. */
    static List<Fault> faults(String names) {
        return Stream.of(names.split(" ")).map(Fault::valueOf).toList();
    }

    /** As {@code FAULTS=USUAL,NAME} with Patroni. */
    static List<Fault> usualAnd(Fault fault) {
        return Stream.concat(SimEngine.PATRONI.faults().stream(), Stream.of(fault))
                .toList();
    }

    /** Goes on until a failover counts on other cities' receipts, and returns the city that holds primacy. */
    static SimCity inStep(SimEstate estate) {
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        estate.world.run(estate.world.now() + 15 * World.S);
        assertTrue(estate.witness.relied);
        return estate.cities.get(
                estate.names.indexOf(estate.witness.holder().orElseThrow().city()));
    }

    /** The seeds of three cities whose policy permits no loss, and doesn't make every failover wait for the fence. */
    static LongStream holdingOnBreach() {
        return LongStream.iterate(1, seed -> seed + 1).filter(seed -> {
            Scenario drawn = new SimEstate(seed, 3, Estate.Commits.WAIT, Mutant.NONE, null).scenario;
            return drawn.onRpoBreach() == Estate.OnRpoBreach.HOLD
                    && !drawn.operatorsOnly()
                    && !drawn.alwaysWaitForFence();
        });
    }

    /** The first estate of three cities that is as wanted, and whose policy permits no loss beyond the RPO. */
    static SimEstate first(Estate.Commits commits, SimEngine engine, Mutant mutant, Predicate<Scenario> wanted) {
        return LongStream.iterate(1, seed -> seed + 1)
                .mapToObj(seed -> new SimEstate(seed, 3, commits, engine, mutant, null))
                .filter(drawn ->
                        drawn.scenario.onRpoBreach() == Estate.OnRpoBreach.HOLD && !drawn.scenario.operatorsOnly())
                .filter(drawn -> drawn.scenario.failback() == Estate.Failback.MANUAL && wanted.test(drawn.scenario))
                .findFirst()
                .orElseThrow();
    }

    /** Goes on until the estate has been at rest for longer than its RPO, and returns the primary city. */
    static SimCity atRest(SimEstate estate) {
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        pass(estate, 30);
        return estate.witness.accepting().getFirst().city;
    }

    static Runnable strike(SimEstate estate, Fault fault, SimCity city) {
        return new Breakage(estate).of(fault, city).orElseThrow();
    }

    static void assertBreaks(String invariant, SimEstate estate) {
        String why = estate.world.failure().orElseThrow().getMessage();
        assertTrue(why.startsWith(invariant), why);
    }

    static void assertDecided(String decision, SimEstate estate) {
        assertTrue(estate.witness.decisions().contains(decision), estate.witness.decisions()::toString);
    }

    static void pass(SimEstate estate, int seconds) {
        estate.world.run(estate.world.now() + seconds * World.S);
    }

    static void hold(int cities, Estate.Commits commits, List<Long> seeds, List<Fault> faults) {
        List<String> broken = new ArrayList<>();
        for (long seed : seeds) {
            History.play(seed, cities, commits, Mutant.NONE, faults, null)
                    .broken()
                    .ifPresent(why -> broken.add(
                            why + "; replay: " + Replay.command(seed, cities, commits, Mutant.NONE, faults)));
        }
        assertTrue(broken.isEmpty(), () -> String.join("\n", broken));
    }
}
