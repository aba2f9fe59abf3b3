package dev.siaga.traffic;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.GivenEstate;
import dev.siaga.rules.traffic.Door;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NameSightsTest {
    @Test
    void the_name_for_readers_is_not_led_to_an_empty_primary() {
        String estates = GivenEstate.beacon(BANDUNG, "PRIMARY", 100);
        String empty = GivenEstate.beacon(BANDUNG, "PRIMARY", 5).replace("\"7\"", "\"8\"");

        assertEquals(List.of(new Door("bandung", Door.Kind.PRIMARY)), readers(estates));
        assertEquals(List.of(), readers(empty));
    }

    private static List<Door> readers(String beacon) {
        var jakarta = GivenEstate.heard(Map.of(
                "holder",
                GivenEstate.holder(BANDUNG, 1),
                "epoch",
                GivenEstate.epoch(BANDUNG, 1),
                "cities/bandung",
                beacon));
        return NameSights.of(jakarta, Map.of(), jakarta.clock().now()).readers();
    }
}
