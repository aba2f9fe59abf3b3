package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.assertDecided;
import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit of spec.cities, at the worst moments. */
class CityChangeHistoriesTest {
    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        Logger.getLogger("dev.siaga").setLevel(Level.OFF);
    }

    /** A synchronous estate of three cities, at rest. */
    private record Three(SimEstate estate, SimCity primary, SimCity staying, SimCity leaving) {
        static Three of(Mutant mutant) {
            SimEstate estate = Histories.first(
                    Estate.Commits.WAIT, SimEngine.PATRONI, mutant, scenario -> !scenario.alwaysWaitForFence());
            SimCity primary = Histories.atRest(estate);
            List<SimCity> others =
                    estate.cities.stream().filter(city -> city != primary).toList();
            return new Three(estate, primary, others.getFirst(), others.getLast());
        }

        void dropIn(SimCity... cities) {
            List<City> two = List.of(primary.city, staying.city);
            Stream.of(cities).forEach(city -> estate.cityLists.declare(city, two));
        }

        Optional<String> broken() {
            return estate.world.failure().map(why -> why.getMessage().substring(0, 2));
        }
    }

    /** The primary's operator hangs, and one standby city can't reach its database. The other one confirms its commits. */
    private static Three withOnePolicyAhead(Mutant mutant) {
        Three three = Three.of(mutant);
        three.dropIn(three.staying);
        pass(three.estate, 5);
        three.estate.network.cut(three.primary.index, three.staying.index);
        three.estate.network.cut(three.staying.index, three.primary.index);
        three.primary.operators.forEach(operator -> operator.restart(60 * World.S));
        pass(three.estate, 50);
        return three;
    }

    @Test
    void a_city_whose_policy_is_ahead_still_counts_the_city_that_confirms_commits() {
        assertEquals(Optional.empty(), withOnePolicyAhead(Mutant.NONE).broken());
        assertTrue(withOnePolicyAhead(Mutant.CITIES_OF_OWN_POLICY).broken().isPresent());
    }

    /** Only the city that leaves has the last commits, and the primary is lost just after the change. */
    private static Three lostAfterRemoval(Mutant mutant) {
        Three three = Three.of(mutant);
        three.estate.starved[three.staying.index] = true;
        three.dropIn(three.primary, three.staying);
        for (int i = 0; i < 100 && !three.estate.witness.decisions().contains("RecordCities/CitiesChanged"); i++) {
            three.estate.world.run(three.estate.world.now() + 100 * World.MS);
        }
        pass(three.estate, 1);
        strike(three.estate, Fault.POWER_CUT, three.primary);
        three.estate.starved[three.staying.index] = false;
        pass(three.estate, 120);
        return three;
    }

    @Test
    void commits_that_only_a_removed_city_has_are_not_lost_in_silence() {
        Three three = lostAfterRemoval(Mutant.NONE);

        assertEquals(Optional.empty(), three.broken());
        assertDecided("Hold/RecoveryPointExceeded", three.estate);
        assertEquals(
                Optional.of("I4"),
                lostAfterRemoval(Mutant.PROOF_OUTLASTS_CITIES).broken());
    }

    @Test
    void two_cities_fail_over_without_loss_after_the_third_has_left() {
        Three three = Three.of(Mutant.NONE);
        three.dropIn(three.primary, three.staying);
        pass(three.estate, 60);

        strike(three.estate, Fault.POWER_CUT, three.primary);
        pass(three.estate, 60);

        assertEquals(Optional.empty(), three.broken());
        assertEquals(
                three.staying.city, three.estate.witness.holder().orElseThrow().city());
        assertEquals(0, three.estate.witness.losses.writes);
    }

    /** It has the WAL of a primary that is lost at once, and the next primary takes the same timeline number. */
    @Test
    void a_new_city_without_a_permit_does_not_go_on_with_diverged_wal() {
        Histories.hold(3, Estate.Commits.WAIT_OR_DEGRADE, List.of(419L), Histories.usualAnd(Fault.CITIES_CHANGED));
    }

    /** In 910, a restored quorum counts a removed city again, and then loses its data. */
    @ParameterizedTest
    @CsvSource({"3, 910, 930", "5, 1, 8"})
    void random_changes_break_nothing(int cities, long first, long last) {
        Histories.hold(
                cities,
                Estate.Commits.WAIT,
                LongStream.rangeClosed(first, last).boxed().toList(),
                Histories.faults(
                        "CITIES_CHANGED POWER_CUT CITY_CUT_OFF LINK_CUT REPLICATION_CUT QUORUM_SET_BACK QUORUM_WIPED SWITCHOVER OPERATOR_CRASH REPLICATION_STALL"));
    }
}
