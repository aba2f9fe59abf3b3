package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Where commits wait for other cities: the primary's Node fails, and somebody deletes Patroni's lock. The other member of its city lacks
 * what was written while it stood still.
 */
class LaggingMemberTest {
    @Test
    void a_member_that_lacks_acknowledged_writes_does_not_lead() {
        assertEquals(Optional.empty(), play(Mutant.NONE));
    }

    /** {@link Mutant#ANY_MEMBER_LEADS} */
    @Test
    void else_they_are_lost() {
        String why = play(Mutant.ANY_MEMBER_LEADS).orElseThrow().getMessage();
        assertTrue(why.startsWith("I4:"), why);
    }

    private static Optional<Throwable> play(Mutant mutant) {
        SimEstate estate = LongStream.range(1, 100)
                .mapToObj(seed -> new SimEstate(seed, 3, Estate.Commits.WAIT, mutant, null))
                .filter(drawn -> drawn.scenario.members() > 1)
                .filter(drawn -> drawn.scenario.onRpoBreach() == Estate.OnRpoBreach.HOLD)
                .findFirst()
                .orElseThrow();
        Histories.inStep(estate);
        Member primary = estate.witness.accepting().getFirst();
        Member other = primary.city.members.stream()
                .filter(member -> member != primary)
                .findFirst()
                .orElseThrow();
        other.database.freeze();
        estate.world.run(estate.world.now() + 3 * World.S);
        primary.nodeDown();
        other.database.thaw();
        SimKube api = primary.city.kube;
        api.write(new SimKube.Lock("", api.lock().renewTime(), 0), api.lock().version());
        estate.world.run(estate.world.now() + 40 * World.S);
        return estate.world.failure();
    }
}
