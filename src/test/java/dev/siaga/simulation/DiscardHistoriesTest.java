package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** An asynchronous primary is partitioned and returns, in cities that can keep no copy. */
class DiscardHistoriesTest {
    private static final long WITHOUT_COPIES = 128;
    /** In some of them a client lives in the primary's city, and writes on behind the partition. */
    private static final int HISTORIES = 6;

    @Test
    void its_commits_stay_until_a_human_has_approved() {
        List<SimEstate> played = play(Mutant.NONE);

        for (SimEstate estate : played) {
            History.settle(estate, 300 * World.S, "the old city didn't follow");
            assertEquals(Optional.empty(), estate.world.failure());
        }
        assertTrue(played.stream()
                .anyMatch(estate -> estate.witness.decisions().contains("AwaitDiscard/AwaitingApproval")));
    }

    @Test
    void without_the_gate_they_are_destroyed() {
        List<String> broken = play(Mutant.NO_DISCARD_GATE).stream()
                .flatMap(estate -> estate.world.failure().stream())
                .map(Throwable::getMessage)
                .toList();

        assertFalse(broken.isEmpty());
        assertTrue(broken.stream().allMatch(why -> why.startsWith("I8:")), broken::toString);
    }

    private static List<SimEstate> play(Mutant mutant) {
        return LongStream.iterate(WITHOUT_COPIES, seed -> seed + 1)
                .mapToObj(seed -> new SimEstate(seed, 3, mutant, null))
                .filter(drawn -> !drawn.scenario.operatorsOnly())
                .limit(HISTORIES)
                .map(DiscardHistoriesTest::partition)
                .toList();
    }

    private static SimEstate partition(SimEstate estate) {
        History.settle(estate, 60 * World.S, "the estate was not adopted");
        Runnable heal = new Breakage(estate)
                .of(Fault.CITY_CUT_OFF, estate.witness.accepting().getFirst().city)
                .orElseThrow();
        Histories.pass(estate, 90);
        heal.run();
        Histories.pass(estate, 60);
        return estate;
    }

    @Test
    void a_member_that_is_starting_at_every_other_poll_is_inspected_and_cloned_again() {
        Histories.hold(3, Estate.Commits.WAIT, List.of(1885L), SimEngine.PATRONI.faults());
    }

    @Test
    void an_old_primary_is_not_rewound_without_a_copy_if_the_first_new_timeline_was_never_recorded() {
        Histories.hold(2, Estate.Commits.ALONE, List.of(2744L), SimEngine.PATRONI.faults());
    }
}
