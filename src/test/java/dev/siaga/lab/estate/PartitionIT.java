package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links that work one way only. */
@Tag("slow")
class PartitionIT extends FaultScenario {
    @Test
    @Fault("cut-incoming")
    void a_primary_city_that_is_heard_but_hears_nobody_is_replaced() {
        others().forEach(other -> lab().cutOneWay(other.name(), old().name()));

        var primary = takenOver("cut-incoming");

        lab().healAll();
        assertEquals(primary, running().settle(), "the city that was cut off stays standby");
    }
}
