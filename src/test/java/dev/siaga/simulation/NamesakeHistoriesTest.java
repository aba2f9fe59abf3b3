package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.pass;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A city is away for so long that commits don't wait for it any more. Its database comes back without its operator,
 * under the name of another city's leader. Then no city that is heard of receives, and the primary's city loses power.
 */
class NamesakeHistoriesTest {
    private static final int SEEDS = 2;

    static Stream<Arguments> estates() {
        return Stream.of(3, 5)
                .flatMap(cities -> LongStream.iterate(1, seed -> seed + 1)
                        .filter(seed -> movesButLosesNothing(estate(cities, seed, Mutant.NONE).scenario))
                        .limit(SEEDS)
                        .mapToObj(seed -> Arguments.of(cities, seed)));
    }

    @ParameterizedTest
    @MethodSource("estates")
    void nobody_takes_over_while_a_city_that_may_be_alone_with_a_commit_is_away(int cities, long seed) {
        SimEstate estate = estate(cities, seed, Mutant.NONE);
        SimCity old = play(estate);
        assertEquals(Optional.empty(), estate.world.failure());
        assertEquals(Optional.empty(), estate.witness.holder());

        estate.members.forEach(member -> member.streamsAs = member.name);
        for (SimCity city : estate.cities) {
            estate.starved[city.index] = false;
            city.operators.forEach(operator -> operator.power(true));
        }
        old.power(true);
        History.settle(estate, 300 * World.S, "nobody went on when all cities were back");
        assertEquals(Optional.empty(), estate.world.failure());
        assertEquals(0, estate.witness.losses.writes);
    }

    /** {@link Mutant#NAMESAKE_UNSEEN} */
    @ParameterizedTest
    @MethodSource("estates")
    void else_an_acknowledged_write_is_lost(int cities, long seed) {
        SimEstate estate = estate(cities, seed, Mutant.NAMESAKE_UNSEEN);
        play(estate);

        String why = estate.world.failure().orElseThrow().getMessage();
        assertTrue(why.startsWith("I4:"), why);
    }

    private static boolean movesButLosesNothing(Scenario scenario) {
        return scenario.onRpoBreach() == Estate.OnRpoBreach.HOLD && !scenario.operatorsOnly();
    }

    private static SimEstate estate(int cities, long seed, Mutant mutant) {
        return new SimEstate(seed, cities, Estate.Commits.WAIT, mutant, null);
    }

    /** Returns the city that was primary. */
    private static SimCity play(SimEstate estate) {
        SimCity old = Histories.inStep(estate);
        List<SimCity> others =
                estate.cities.stream().filter(city -> city != old).toList();
        SimCity away = others.get(0);
        SimCity meant = others.get(1);
        away.operators.forEach(operator -> operator.power(false));
        estate.starved[away.index] = true;
        pass(estate, 90);

        leader(away).streamsAs = leader(meant).name;
        estate.starved[away.index] = false;
        pass(estate, 10);

        // Of five cities two have each commit: the two of one name.
        List<SimCity> receiving = others.subList(0, others.size() / 2);
        others.forEach(city -> estate.starved[city.index] = !receiving.contains(city));
        pass(estate, 1);
        long before = estate.lastWrite;
        pass(estate, 3);
        assertNotEquals(before, estate.lastWrite, "the namesake's receipts count");
        receiving.forEach(city -> city.operators.forEach(operator -> operator.power(false)));
        old.power(false);
        pass(estate, 120);
        return old;
    }

    private static Member leader(SimCity city) {
        return city.members.stream()
                .filter(member -> member.patroni.holds)
                .findFirst()
                .orElseThrow();
    }
}
