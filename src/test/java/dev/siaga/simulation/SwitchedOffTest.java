package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code ALTER SYSTEM} has stopped commits from waiting. Five seconds later a network partition isolates the primary's city. */
class SwitchedOffTest {
    static LongStream seeds() {
        return Histories.holdingOnBreach().limit(2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_failover_waits_for_the_fence(long seed) {
        SimEstate estate = play(seed, Mutant.NONE);

        assertEquals(Optional.empty(), estate.world.failure());
        assertTrue(
                estate.witness
                        .decisions()
                        .containsAll(List.of("WriteReceipts/CommitsNotWaiting", "Contend/HolderLost")),
                estate.witness.decisions()::toString);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void acknowledged_writes_are_lost_if_the_configuration_is_believed(long seed) {
        String why = play(seed, Mutant.CONFIGURATION_BELIEVED)
                .world
                .failure()
                .orElseThrow()
                .getMessage();

        assertTrue(why.startsWith("I2:") || why.startsWith("I4:"), why);
    }

    private static SimEstate play(long seed, Mutant mutant) {
        SimEstate estate = new SimEstate(seed, 3, Estate.Commits.WAIT, mutant, null);
        SimCity old = Histories.inStep(estate);
        Commits commits = estate.witness.accepting().getFirst().database.commits;
        commits.switchedOff = true;
        commits.released = true;
        Histories.pass(estate, 5);

        assertTrue(new Breakage(estate).of(Fault.CITY_CUT_OFF, old).isPresent());
        Histories.pass(estate, 90);
        return estate;
    }
}
