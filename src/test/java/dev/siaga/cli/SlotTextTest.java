package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.LogicalSlot;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlotTextTest {
    @Test
    void it_says_where_a_slot_would_survive_and_why_not_elsewhere() {
        assertEquals(
                "logical slot debezium of orders would survive in bandung, surabaya",
                SlotText.of(new LogicalSlot("debezium", "orders", List.of("bandung", "surabaya"), null)));
        assertEquals(
                "logical slot audit of orders would survive in no other city (it is no failover slot)",
                SlotText.of(new LogicalSlot("audit", "orders", null, "it is no failover slot")));
        assertEquals(
                "logical slot search: it was lost",
                SlotText.of(new LogicalSlot("search", null, List.of(), "it was lost")));
    }
}
