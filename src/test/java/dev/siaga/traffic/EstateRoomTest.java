package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.ServicesState;
import dev.siaga.rules.traffic.Serving;
import java.time.Instant;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Jakarta's operator has just started. An instance carries 200 requests a second, and Bandung's users make 1200. */
class EstateRoomTest {
    private final EstateState estate = GivenEstate.withServices(Map.of());
    private final EstateRoom room = new EstateRoom();

    @BeforeEach
    void bandung_serves_before_any_instance_of_jakarta_was_seen() {
        bandung("\"services\":{\"api\":\"MAIN\"},\"requestsPerSecond\":1200.0");
        assertEquals(0, comingWith(0));
    }

    @Test
    void own_users_count_though_the_guests_were_expected_first() {
        bandung("\"services\":{\"api\":\"NONE\"}");

        assertEquals(1400, comingWith(1));
    }

    @Test
    void instances_that_were_added_for_guests_dont_count_as_own_users() {
        comingWith(1);
        bandung("\"services\":{\"api\":\"NONE\"}");

        assertEquals(1400, comingWith(7));
        assertEquals(1400, comingWith(7));
    }

    @Test
    void guests_who_are_here_already_are_not_counted_twice() {
        bandung("\"services\":{\"api\":\"NONE\"},\"sentTo\":{\"api\":\"jakarta\"}");
        estate.health().loaded(OptionalDouble.of(1400), OptionalDouble.empty());

        assertEquals(1200, comingWith(7));
    }

    /** The requests a second that Jakarta expects, after one more look with so many instances ready. */
    private double comingWith(int ready) {
        estate.health().serving(ready == 0 ? Map.of() : Map.of("api", Serving.MAIN), ServicesState.UNKNOWN);
        var jakarta = GivenEstate.city(GivenEstate.JAKARTA);
        var api = new Room(ready, 12, 200);
        room.look(estate, jakarta, Map.of("api", api), Instant.EPOCH);
        return room.sight(estate, jakarta, "api", api, Instant.EPOCH).coming();
    }

    private void bandung(String traffic) {
        String beacon = """
                {"city":"bandung","role":"STANDBY","members":2,"healthy":2,"systemIdentifier":"7","timeline":1,"position":9000,\
                "permitEpoch":0,"fenceGraceMillis":32000,"fencedEpoch":0,"highestEpoch":1,"traffic":{%s}}""";
        GivenEstate.hears(estate, Map.of("cities/bandung", beacon.formatted(traffic)));
    }
}
