package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Partitions leave old primaries of CloudNativePG with WAL of their own. */
class CloudNativePgRewindTest {
    @Test
    void an_old_primary_is_rewound_and_its_city_is_not_cloned() {
        assertTrue(LongStream.range(1, 20)
                .mapToObj(seed -> trace(seed, "CITY_CUT_OFF"))
                .anyMatch(trace -> trace.contains("is stopped for a rewind") && !trace.contains("Reclone")));
    }

    @Test
    void no_rewind_waits_for_ever_in_a_city_whose_earlier_primary_has_won_again() {
        trace(1056, "CITY_CUT_OFF POWER_CUT CONTAINER_CRASH SWITCHOVER CITY_UNHEARD");
    }

    private static String trace(long seed, String faults) {
        List<String> lines = new ArrayList<>();
        var estate = new SimEstate(seed, 3, Estate.Commits.ALONE, SimEngine.CLOUDNATIVEPG, Mutant.NONE, lines::add);
        assertEquals(
                Optional.empty(),
                History.play(seed, estate, Histories.faults(faults)).broken());
        return String.join("\n", lines);
    }
}
