package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Quorum;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * A city's wish for an epoch waits at an etcd member that stands still. Meanwhile the city asks another member, wins the epoch, is primary, and gives
 * it back for a planned move. Then the first wish arrives, and nobody holds primacy. Faults at random come to this once in thousands of histories.
 */
class LateMessagesTest {
    private static final long SEED = 3;

    @Test
    void an_epoch_that_was_given_back_is_not_won_again_by_a_wish_that_comes_late() {
        assertEquals(Optional.empty(), play(Mutant.NONE));
    }

    /** {@link Mutant#NO_EPOCH_COMPARE} */
    @Test
    void only_the_comparison_of_the_epochs_record_keeps_it_from_that() {
        String why = play(Mutant.NO_EPOCH_COMPARE).orElseThrow().getMessage();

        assertTrue(why.startsWith("I3:") && why.contains("under which"), why);
    }

    @Test
    void a_permit_that_counts_from_a_late_answer_outlasts_the_lease() {
        long seed = LongStream.range(1, 100)
                .filter(each -> lateThenCutOff(each, Mutant.PERMIT_FROM_ANSWER)
                        .filter(why -> why.getMessage().startsWith("I2:"))
                        .isPresent())
                .findFirst()
                .orElseThrow();

        assertEquals(Optional.empty(), lateThenCutOff(seed, Mutant.NONE));
    }

    private static Optional<Throwable> lateThenCutOff(long seed, Mutant mutant) {
        SimEstate estate = new SimEstate(seed, 3, mutant, null);
        SimCity primary = Histories.atRest(estate);
        Histories.strike(estate, Fault.ETCD_ANSWERS_LATE, primary);
        Histories.pass(estate, 5);
        estate.witness.moments = (what, city) -> {
            if (what.equals("permit") && city == primary) {
                estate.witness.moments = (_, _) -> {};
                Histories.strike(estate, Fault.CITY_CUT_OFF, primary);
            }
        };
        Histories.pass(estate, 30);
        return estate.world.failure();
    }

    private static Optional<Throwable> play(Mutant mutant) {
        SimEstate estate = new SimEstate(SEED, 3, mutant, null);
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        int old = holder(estate);
        int next = (old + 1) % 3;
        int last = (old + 2) % 3;
        estate.etcd.elect(next);
        estate.witness.moments = (what, city) -> {
            if (what.equals("Contend") && city.index == next) {
                estate.etcd.freeze(next);
            } else if (what.equals("released") && city.index == next) {
                estate.etcd.thaw(next);
            }
        };

        move(estate, next);
        assertTrue(estate.etcd.frozen[next]);
        move(estate, last);
        assertFalse(estate.etcd.frozen[next]);
        return estate.world.failure();
    }

    private static void move(SimEstate estate, int to) {
        estate.askToMove(to, "to-" + to);
        long deadline = estate.world.now() + 120 * World.S;
        while (estate.world.failure().isEmpty() && estate.world.now() < deadline && holder(estate) != to) {
            estate.world.run(estate.world.now() + World.S);
        }
        History.settle(estate, estate.scenario.patience(), "the move did not end");
    }

    /** -1 while there is none. */
    private static int holder(SimEstate estate) {
        return estate.witness
                .holder()
                .map(Quorum.Holder::city)
                .map(estate.names::indexOf)
                .orElse(-1);
    }
}
