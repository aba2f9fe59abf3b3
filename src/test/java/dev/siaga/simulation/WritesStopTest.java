package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.Spread;
import dev.siaga.primacy.Replica;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Observation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/**
 * For how long nobody writes, by the simulation's clock, in the median of several estates with the shortest times that Patroni allows. Whoever adds a safer wait sees here what it
 * costs: then it is worth that, and the limit grows, or it goes elsewhere.
 */
class WritesStopTest {
    private static final int ESTATES = 15;
    /** What the winner needs beyond the time in which the old primary certainly stops: it wins, is promoted, and opens. */
    private static final double TO_TAKE_OVER = 0.8;

    /** Until a question has waited so long that the own member is asked. */
    private static final double TO_GLIMPSE = 0.7;

    private static final double A_PLANNED_MOVE = 2.8;

    @Test
    void after_a_power_cut_hardly_longer_than_the_old_primary_may_go_on() {
        assertBeyondTheFence(TO_TAKE_OVER, median((estate, old) -> old.power(false)));
    }

    /** Nobody has read its last renewal then, and nobody can until the election is over. */
    @Test
    void nor_much_longer_if_the_leader_of_the_quorum_goes_with_it_just_after_a_renewal() {
        var stopped = median((estate, old) -> {
            while (estate.etcd.leader() != old.index) {
                estate.etcd.elect(estate.etcd.leader());
            }
            var before = estate.etcd.pair(Replica.KEY.epochKey());
            while (estate.etcd.pair(Replica.KEY.epochKey()).equals(before)) {
                estate.world.run(estate.world.now() + World.MS);
            }
            old.power(false);
        });

        assertBeyondTheFence(TO_TAKE_OVER + TO_GLIMPSE, stopped);
    }

    private static void assertBeyondTheFence(double most, double stopped) {
        var timing = estate(1).scenario.timing();
        double certain = timing.lease()
                        .plus(timing.demotionGrace(new Observation.Missing("")))
                        .toMillis()
                / 1000.0;

        assertTrue(stopped < certain + most, () -> stopped + " s, and " + certain + " s are certain");
    }

    @Test
    void in_a_planned_move_for_a_moment() {
        var stopped = median(WritesStopTest::askToMove);

        assertTrue(stopped < A_PLANNED_MOVE, () -> stopped + " s");
    }

    /** For some seconds it is still within the recovery point, but would never get the last of the log. */
    @Test
    void no_longer_if_the_successor_has_just_lost_its_stream() {
        var stopped = median((estate, old) -> {
            estate.starved[next(estate, old)] = true;
            estate.world.run(estate.world.now() + 5 * World.S);
            askToMove(estate, old);
            estate.world.after(20 * World.S, () -> estate.starved[next(estate, old)] = false);
        });

        assertTrue(stopped < A_PLANNED_MOVE, () -> stopped + " s");
    }

    private static void askToMove(SimEstate estate, SimCity old) {
        estate.askToMove(next(estate, old), "move");
    }

    private static int next(SimEstate estate, SimCity old) {
        return (old.index + 1) % estate.names.size();
    }

    private static double median(BiConsumer<SimEstate, SimCity> move) {
        List<Double> times = new ArrayList<>();
        for (long seed = 1; times.size() < ESTATES; seed++) {
            SimEstate estate = estate(seed);
            Scenario drawn = estate.scenario;
            if (drawn.timing().lease().toSeconds() == 8
                    && !drawn.timing().watchdogRequired()
                    && !drawn.operatorsOnly()) {
                times.add(seconds(estate, move));
            }
        }
        return Spread.of(times).median();
    }

    private static SimEstate estate(long seed) {
        return new SimEstate(seed, 3, Estate.Commits.ALONE, Mutant.NONE, null);
    }

    /** The longest time without a database that accepts writes, until another city has one. */
    private static double seconds(SimEstate estate, BiConsumer<SimEstate, SimCity> move) {
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        SimCity old = estate.witness.accepting().getFirst().city;
        move.accept(estate, old);
        long last = estate.world.now();
        long end = last + 60 * World.S;
        long longest = 0;
        while (estate.world.now() < end && estate.witness.accepting().stream().allMatch(member -> member.city == old)) {
            last = estate.witness.accepting().isEmpty() ? last : estate.world.now();
            estate.world.run(estate.world.now() + 20 * World.MS);
            longest = Math.max(longest, estate.world.now() - last);
            assertEquals(Optional.empty(), estate.world.failure());
        }
        return longest / (double) World.S;
    }
}
