package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.assertBreaks;
import static dev.siaga.simulation.Histories.assertDecided;
import static dev.siaga.simulation.Histories.atRest;
import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With the default timeouts and the default RPO. The simulation compares each loss with the RPO by the clients' times. */
class PartitionLossTest {
    @ParameterizedTest
    @EnumSource
    void a_partition_loses_no_more_than_the_rpo(SimEngine engine) {
        SimEstate estate = withDefaults(engine, Mutant.NONE);
        SimCity old = cutOffAfterLag(estate, 0);

        assertEquals(Optional.empty(), estate.world.failure());
        assertNotEquals(old, estate.witness.accepting().getFirst().city);
        assertTrue(estate.witness.losses.writes > 0);
    }

    @Test
    void the_permit_alone_lasts_too_long() {
        SimEstate estate = withDefaults(SimEngine.PATRONI, Mutant.NO_RPO_LIMIT);
        cutOffAfterLag(estate, 0);

        assertBreaks("I4:", estate);
    }

    @Test
    void no_city_is_promoted_whose_lag_and_the_partition_together_exceed_the_rpo() {
        SimEstate estate = withDefaults(SimEngine.PATRONI, Mutant.NONE);
        cutOffAfterLag(estate, 7);

        assertEquals(Optional.empty(), estate.world.failure());
        assertDecided("Hold/RecoveryPointExceeded", estate);
    }

    @Test
    void the_lag_alone_would_allow_it() {
        SimEstate estate = withDefaults(SimEngine.PATRONI, Mutant.WHOLE_RPO_FOR_LAG);
        cutOffAfterLag(estate, 7);

        assertBreaks("I4:", estate);
    }

    @Test
    void if_only_replication_is_broken_the_primary_goes_on() {
        SimEstate estate = withDefaults(SimEngine.PATRONI, Mutant.NONE);
        atRest(estate);

        Arrays.fill(estate.starved, true);
        pass(estate, 120);

        assertTrue(estate.world.now() - estate.lastWrite < 2 * World.S);
        assertEquals(1, estate.witness.wins.size());
    }

    @Test
    void a_pause_of_the_quorum_stops_no_commit_and_leaves_replication_asynchronous() {
        SimEstate estate = withDefaults(SimEngine.PATRONI, Mutant.NONE);
        SimCity city = atRest(estate);

        Arrays.fill(estate.etcd.down, true);
        for (int second = 0; second < 7; second++) {
            pass(estate, 1);
            assertTrue(estate.world.now() - estate.lastWrite < World.S);
        }
        Arrays.fill(estate.etcd.down, false);
        pass(estate, 20);

        assertDecided("AwaitReceipts/RpoLimit", estate);
        assertEquals(1, estate.witness.wins.size());
        assertEquals(Optional.empty(), city.kube.config.awaited());
    }

    private static SimEstate withDefaults(SimEngine engine, Mutant mutant) {
        return Histories.first(
                Estate.Commits.ALONE,
                engine,
                mutant,
                drawn -> drawn.timing().lease().toSeconds() == 15);
    }

    private static SimCity cutOffAfterLag(SimEstate estate, int seconds) {
        SimCity city = atRest(estate);
        Arrays.fill(estate.starved, true);
        pass(estate, seconds);
        strike(estate, Fault.CITY_CUT_OFF, city);
        Arrays.fill(estate.starved, false);
        pass(estate, 90);
        return city;
    }
}
