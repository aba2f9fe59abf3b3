package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The failover that Siaga is for: whatever happens to the primary's city, another writes within the objective, and
 * never both.
 */
class FailoverIT extends FaultScenario {
    private static final Duration RTO = Duration.ofSeconds(60);
    private static final Duration RPO = Duration.ofSeconds(10);

    @Override
    Duration toHeal() {
        return RTO;
    }

    @Test
    @Order(1)
    @Fault("power-cut")
    void a_city_that_loses_power_is_replaced_by_the_one_furthest_ahead_and_rejoins_as_a_standby() throws Exception {
        var cut = Blow.by(() -> lab().powerCut(old().name()));

        var primary = replaced("power-cut");

        lab().restore(old().name());
        assertEquals(primary, running().settle(), "the city that came back stays standby");
        assertTrue(running().estate().isStreaming(primary));
        Ledger.close(running()).verify(RPO, cut);
        assertEquals(List.of(), lab().linesOfSiaga("not asked yet"), "an operator that starts raises no alarm of that");
    }

    @Test
    @Order(2)
    @Fault("cut-off")
    void a_city_that_is_cut_off_turns_read_only_before_another_is_promoted_and_gives_up_what_only_it_had()
            throws Exception {
        var oldData = Divergence.dataFolder(running(), running().estate().awaitPrimary());
        lab().cutOff(old().name());

        var primary = replaced("cut-off");
        assertEquals("read-only", running().estate().role(old()));
        var diverged = Divergence.bytes(oldData, running().estate().awaitPrimary());
        assertTrue(diverged > 0, "its own client wrote until the fence closed");

        lab().healAll();
        assertEquals(primary, running().settle(), "the city that was cut off stays standby");
        var lost = Ledger.close(running()).lost().stream()
                .filter(row -> !row.doneBefore(begun().minus(RPO)))
                .toList();
        assertFalse(lost.isEmpty());
        assertEquals(
                List.of(),
                lost.stream().filter(row -> !row.city().equals(old().name())).toList());
        System.out.printf("RESULT name=cut-off-loss lost_rows=%d diverged_bytes=%d%n", lost.size(), diverged);
    }

    @Test
    @Order(3)
    @Tag("slow")
    @Fault("operator-killed")
    void a_city_whose_operators_are_dead_fences_itself_and_another_takes_over() {
        lab().operator(old().name()).kill();

        replaced("operator-killed");
        assertNotEquals("primary", running().estate().role(old()));
    }

    /**
     * Waits until another city accepts writes in time; the probes must have seen the old one stop before that. Returns
     * the new primary.
     */
    private City replaced(String scenario) {
        var seen = replacement(scenario, others().getLast());
        assertTrue(seen.firstWrite().compareTo(RTO) <= 0, () -> "the first write came after " + seen.firstWrite());
        assertEquals(old().name(), seen.handover().before().city());
        assertTrue(seen.handover().gapMillis() > 0, "the old primary accepted writes until the new one did");
        return seen.primary();
    }
}
