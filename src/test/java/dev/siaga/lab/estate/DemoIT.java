package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first command of the README, with all that it expects. */
@Tag("lab")
class DemoIT {
    @Test
    void the_demo_meets_all_its_expectations() throws Exception {
        assertTrue(DemoMain.play(new String[] {"target/lab/Demo IT"}), "its table above says which one failed");
    }
}
