package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * While the quorum is full, no heartbeat is written. Meanwhile one standby city receives more WAL than the other, and the
 * primary city is lost. The city with less WAL is the first to write again. Random faults hardly ever come to this.
 */
class OldHeartbeatsTest {
    private static final long SEED = 1;

    @Test
    void a_city_waits_for_new_heartbeats_so_the_one_with_the_most_wal_is_promoted() {
        assertEquals(0, walLost(Mutant.NONE));
    }

    @Test
    void else_it_promotes_itself_and_loses_wal_that_another_city_has() {
        assertTrue(walLost(Mutant.TRUST_OLD_BEACONS) > 0);
    }

    private static long walLost(Mutant mutant) {
        SimEstate estate = new SimEstate(SEED, 3, Estate.Commits.ALONE, mutant, null);
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        SimCity primary = estate.witness.accepting().getFirst().city;
        List<SimCity> standbys =
                estate.cities.stream().filter(city -> city != primary).toList();
        SimCity behind = standbys.getFirst();
        SimCity ahead = standbys.getLast();

        estate.etcd.space.fill();
        run(estate, 2);
        estate.starved[behind.index] = true;
        run(estate, 2);
        primary.power(false);
        run(estate, 90);
        long most = wal(ahead);
        long less = wal(behind);
        assertTrue(most > less);

        ahead.operators.forEach(operator -> operator.process.freeze());
        estate.etcd.space.give();
        run(estate, 3);
        ahead.operators.forEach(operator -> operator.process.thaw());
        run(estate, 10);

        assertEquals(Optional.empty(), estate.world.failure());
        return estate.witness.holder().orElseThrow().city().equals(ahead.city) ? 0 : most - less;
    }

    private static long wal(SimCity city) {
        return city.members.stream()
                .mapToLong(member -> member.database.log.lsn())
                .max()
                .orElseThrow();
    }

    private static void run(SimEstate estate, int seconds) {
        estate.world.run(estate.world.now() + seconds * World.S);
    }
}
