package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.stream.Collectors;

/** The command that plays a history again. A seed alone isn't enough: with other faults or commits it is another history. */
final class Replay {
    private Replay() {}

    static String command(long seed, int cities, Estate.Commits commits, Mutant mutant, List<Fault> kinds) {
        return command(seed, cities, commits, SimEngine.PATRONI, mutant, kinds);
    }

    static String command(
            long seed, int cities, Estate.Commits commits, SimEngine engine, Mutant mutant, List<Fault> kinds) {
        return "make simulate SEEDS=1 FIRST=%d CITIES=%d COMMITS=%s%s%s%s"
                .formatted(
                        seed,
                        cities,
                        commits,
                        engine == SimEngine.PATRONI ? "" : " ENGINE=" + engine,
                        mutant == Mutant.NONE ? "" : " MUTANT=" + mutant,
                        kinds.equals(engine.faults())
                                ? ""
                                : kinds.stream().map(Fault::name).collect(Collectors.joining(",", " FAULTS=", "")));
    }
}
