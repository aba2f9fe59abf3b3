package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.TrafficPlan.Scale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class RoomKeeperTest {
    private static final Scale API = new Scale("Deployment", Optional.empty(), "api", 10, OptionalInt.of(12));

    @Test
    void a_floor_that_rises_while_nobody_is_expected_does_not_say_that_users_have_left() {
        assertEquals("the measured load needs them", RoomKeeper.why(Map.of(), API, true));
        assertEquals("users have left", RoomKeeper.why(Map.of(), API, false));
    }
}
