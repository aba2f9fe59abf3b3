package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CloudNativePG moves its primary from a cordoned Node to another instance of the same city. */
class CloudNativePgDrainTest {
    @ParameterizedTest
    @CsvSource({
        "LOCAL_SWITCHOVER, WAIT, 2",
        "LOCAL_SWITCHOVER, WAIT, 3",
        "POD_DELETED, WAIT, 2",
        "POD_DELETED, WAIT_OR_DEGRADE, 3",
        "POD_DELETED, ALONE, 3"
    })
    void writes_stop_once_and_for_seconds(Fault fault, Estate.Commits commits, int members) {
        SimEstate estate = estate(commits, members);
        Histories.atRest(estate);

        assertHandsOver(estate, fault, 10);
    }

    @Test
    void while_another_city_is_away_the_old_primary_first_shows_what_it_has() {
        SimEstate estate = estate(Estate.Commits.WAIT, 2);
        SimCity primary = Histories.atRest(estate);
        estate.cities.get((primary.index + 1) % 3).power(false);
        pass(estate, 20);

        assertHandsOver(estate, Fault.LOCAL_SWITCHOVER, 20);
    }

    private static SimEstate estate(Estate.Commits commits, int members) {
        return Histories.first(commits, SimEngine.CLOUDNATIVEPG, Mutant.NONE, drawn -> drawn.members() == members);
    }

    private static void assertHandsOver(SimEstate estate, Fault fault, int seconds) {
        Member old = estate.witness.accepting().getFirst();

        strike(estate, fault, old.city);
        List<Integer> stops = stops(estate, 60);

        assertEquals(Optional.empty(), estate.world.failure());
        assertTrue(stops.size() <= 1 && stops.stream().allMatch(stop -> stop <= seconds), stops::toString);
        Member primary = estate.witness.accepting().getFirst();
        assertEquals(old.city, primary.city);
        assertNotEquals(old, primary);
        assertEquals(0, estate.witness.losses.writes);
    }

    /** For how many seconds no commit was acknowledged, each time. A stop of less than a second may be missed. */
    private static List<Integer> stops(SimEstate estate, int seconds) {
        List<Integer> stops = new ArrayList<>();
        boolean stopped = false;
        for (int second = 0; second < seconds; second++) {
            pass(estate, 1);
            boolean before = stopped;
            stopped = estate.world.now() - estate.lastWrite > World.S / 2;
            if (stopped) {
                stops.add(before ? stops.removeLast() + 1 : 1);
            }
        }
        return stops;
    }
}
