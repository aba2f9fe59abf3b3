package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The first command of the README, made small for a shared machine with two cores: two cities, and the standard
 * profile. An outage that the demo didn't cause fails {@code make demo}, and is only printed here, because it depends
 * on the machine's other users.
 */
@Tag("lab")
class DemoIT {
    @Test
    void the_power_cut_meets_all_its_expectations() throws Exception {
        var verdict = DemoMain.play(new String[] {"target/lab/Demo IT", "2", DemoMain.STANDARD});

        assertEquals("", verdict.unmetApartFrom(DemoMain.UNPLANNED_OUTAGE));
    }
}
