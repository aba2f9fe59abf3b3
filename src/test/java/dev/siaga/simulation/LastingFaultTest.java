package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A city is broken, and stays so: the estate writes again without a human. In a random history each fault ends, so
 * none of them shows an estate that only waits for that.
 */
class LastingFaultTest {
    private static final int ESTATES = 3;
    private static final List<Estate.Commits> BOTH = List.of(Estate.Commits.ALONE, Estate.Commits.WAIT);

    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        java.util.logging.Logger.getLogger("dev.siaga").setLevel(java.util.logging.Level.OFF);
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "POWER_CUT",
                "CITY_CUT_OFF",
                "NODE_DOWN",
                "POSTGRES_FREEZE",
                "API_DOWN",
                "PATRONI_WITHOUT_API",
                "OPERATOR_BLIND"
            })
    void in_the_primarys_city(Fault fault) {
        for (Estate.Commits commits : BOTH) {
            writesAgain(3, commits, (estate, primary) -> strike(estate, fault, primary.city));
        }
    }

    /** Each try takes half a minute, and a slow API server may let the city serve for a while. */
    @ParameterizedTest
    @EnumSource(names = {"ALONE", "WAIT"})
    void the_primarys_api_server_stays_slow(Estate.Commits commits) {
        writesAgain(3, commits, (estate, primary) -> {
            strike(estate, Fault.API_SLOW, primary.city);
            estate.world.run(estate.world.now() + 120 * World.S);
            assertTrue(
                    estate.witness.accepting().stream().anyMatch(member -> member.city != primary.city),
                    () -> "no other city writes in " + estate.scenario);
        });
    }

    /** The request for the session runs out of time first, and those for the permit are answered at once. */
    @ParameterizedTest
    @CsvSource({"ALONE, 3", "WAIT, 2"})
    void the_primarys_api_server_answers_only_now_and_then(Estate.Commits commits, long epochs) {
        writesAgain(3, commits, (estate, primary) -> {
            for (int round = 0; round < 30; round++) {
                primary.city.kube.freeze();
                estate.world.run(estate.world.now() + 5500 * World.MS);
                primary.city.kube.thaw();
                estate.world.run(estate.world.now() + 500 * World.MS);
            }
            assertEquals(epochs, estate.witness.holder().orElseThrow().epoch(), estate.scenario::toString);
        });
    }

    /** In a pause no other city takes over, so nobody may wait for that. */
    @ParameterizedTest
    @CsvSource({
        "API_SLOW, ALONE",
        "API_SLOW, WAIT",
        "API_DOWN, ALONE",
        "API_DOWN, WAIT",
        "CITY_CUT_OFF, WAIT",
        "POWER_CUT, WAIT"
    })
    void a_pause_lasts_longer_than_a_fault_of_the_primarys_city(Fault fault, Estate.Commits commits) {
        writesAgain(3, commits, (estate, primary) -> {
            Estate paused = estate.scenario.policy(Optional.empty(), true, false);
            estate.cities.forEach(city -> estate.policyIn(city, paused));
            Runnable heal = new Breakage(estate).of(fault, primary.city).orElseThrow();
            estate.world.run(estate.world.now() + 120 * World.S);
            heal.run();
        });
    }

    @ParameterizedTest
    @CsvSource({"3, ALONE, true", "3, WAIT, true", "5, WAIT, true", "3, ALONE, false", "3, WAIT, false"})
    void every_disk_of_the_primarys_city_is_full(int cities, Estate.Commits commits, boolean crashes) {
        writesAgain(cities, commits, (_, primary) -> {
            primary.city.members.forEach(member -> member.database.diskFull = true);
            if (crashes) {
                primary.database.crash();
            }
        });
    }

    /** Each city has tried in vain by then. Where commits wait, the winner needs a second city that works. */
    @ParameterizedTest
    @CsvSource({"ALONE, 1, 1", "ALONE, 2, 2", "WAIT, 1, 2"})
    void no_city_can_promote_its_database_and_then_only_others_than_the_primarys(
            Estate.Commits commits, int first, int last) {
        writesAgain(3, commits, (estate, primary) -> {
            List<Runnable> heal = IntStream.range(0, 3)
                    .mapToObj(after -> estate.cities.get((primary.city.index + after) % 3))
                    .map(city -> new Breakage(estate)
                            .of(Fault.PATRONI_WITHOUT_API, city)
                            .orElseThrow())
                    .toList();
            estate.world.run(estate.world.now() + 400 * World.S);
            assertEquals(List.of(), estate.witness.accepting());

            heal.subList(first, last + 1).forEach(Runnable::run);
            estate.world.run(estate.world.now() + 200 * World.S);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ALONE", "WAIT"})
    void the_successor_of_a_planned_move_cannot_change_its_configuration(Estate.Commits commits) {
        writesAgain(3, commits, (estate, primary) -> {
            strike(estate, Fault.PATRONI_WITHOUT_API, askToMoveFrom(primary));
        });
    }

    /** Nobody can prove that it acknowledged nothing, so the policy decides whether the others wait for it. */
    @ParameterizedTest
    @EnumSource
    void the_successor_of_a_planned_move_dies_in_its_promotion(Estate.OnRpoBreach onRpoBreach) {
        writesAgain(3, Estate.Commits.WAIT, onRpoBreach, (estate, primary) -> {
            List<Member> full = askToMoveFrom(primary).members;
            full.forEach(member -> member.database.diskFull = true);
            estate.world.run(estate.world.now() + 150 * World.S);

            assertEquals(
                    onRpoBreach == Estate.OnRpoBreach.HOLD,
                    estate.witness.accepting().isEmpty());
            full.forEach(member -> member.database.diskFull = false);
        });
    }

    /** The other city's operator lives, but can't say what its database has. The third city must write alone. */
    @ParameterizedTest
    @EnumSource(names = {"OPERATOR_BLIND", "PATRONI_WITHOUT_API"})
    void a_second_city_is_broken_and_the_policy_permits_a_loss(Fault fault) {
        writesAgain(3, Estate.Commits.WAIT_OR_DEGRADE, Estate.OnRpoBreach.PROMOTE, (estate, primary) -> {
            strike(estate, fault, estate.cities.get((primary.city.index + 1) % 3));
            strike(estate, Fault.POWER_CUT, primary.city);
            estate.world.run(estate.world.now() + 60 * World.S);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"OPERATOR_BLIND", "PATRONI_WITHOUT_API", "POWER_CUT"})
    void two_of_five_cities_are_broken(Fault fault) {
        writesAgain(5, Estate.Commits.WAIT, (estate, primary) -> {
            strike(estate, fault, estate.cities.get((primary.city.index + 1) % 5));
            strike(estate, Fault.POWER_CUT, primary.city);
        });
    }

    /** Returns the successor. */
    private static SimCity askToMoveFrom(Member primary) {
        SimEstate estate = primary.estate;
        SimCity to = estate.cities.get((primary.city.index + 1) % estate.cities.size());
        estate.askToMove(to.index, "move");
        return to;
    }

    private static void strike(SimEstate estate, Fault fault, SimCity city) {
        assertTrue(new Breakage(estate).of(fault, city).isPresent());
    }

    private static void writesAgain(int cities, Estate.Commits commits, BiConsumer<SimEstate, Member> fault) {
        writesAgain(cities, commits, Estate.OnRpoBreach.HOLD, fault);
    }

    private static void writesAgain(
            int cities, Estate.Commits commits, Estate.OnRpoBreach onRpoBreach, BiConsumer<SimEstate, Member> fault) {
        List<SimEstate> estates = LongStream.range(1, 100)
                .mapToObj(seed -> new SimEstate(seed, cities, commits, Mutant.NONE, null))
                .filter(estate -> usual(estate.scenario) && estate.scenario.onRpoBreach() == onRpoBreach)
                .limit(ESTATES)
                .toList();
        assertEquals(ESTATES, estates.size(), "usual estates among the seeds");
        estates.forEach(estate -> {
            World world = estate.world;
            History.settle(estate, 60 * World.S, "the estate was not adopted");
            world.run(world.now() + 15 * World.S);

            fault.accept(estate, estate.witness.accepting().getFirst());
            world.run(world.now() + 75 * World.S);

            assertEquals(Optional.empty(), world.failure());
            assertTrue(world.now() - estate.lastWrite < World.S, () -> "no writes in " + estate.scenario);
        });
    }

    private static boolean usual(Scenario drawn) {
        return !drawn.operatorsOnly()
                && drawn.members() > 1
                && drawn.timing().lease().toSeconds() == 8
                && drawn.failback() == Estate.Failback.MANUAL;
    }
}
