package dev.siaga.simulation;

import static dev.siaga.simulation.Histories.pass;
import static dev.siaga.simulation.Histories.strike;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Until a switchover inside a city has ended, Patroni promotes only its candidate. */
class UnfinishedSwitchoverTest {
    @Test
    void the_next_epoch_of_an_asynchronous_city_names_that_candidate() {
        SimEstate estate =
                Histories.first(Estate.Commits.ALONE, SimEngine.PATRONI, Mutant.NONE, drawn -> drawn.members() == 3);
        SimCity city = Histories.atRest(estate);
        Runnable quorumReturns = strike(estate, Fault.ETCD_MAJORITY_DOWN, city);
        while (!estate.witness.accepting().isEmpty()) {
            pass(estate, 1);
        }
        pass(estate, 40);
        // Of members with the same WAL, Siaga would choose the first.
        Member candidate = city.members.getLast();
        city.kube.candidate = candidate.name;

        quorumReturns.run();
        pass(estate, 40);

        assertEquals(Optional.empty(), estate.world.failure());
        assertEquals(List.of(candidate), estate.witness.accepting());
    }
}
