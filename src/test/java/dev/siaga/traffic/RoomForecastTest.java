package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Scaling;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

/** What {@code kubectl siaga explain --if-lost} says of replicas: Bandung has two that carry 200 each, and Surabaya nothing that scales. */
class RoomForecastTest {
    @Test
    void the_next_city_scales_to_what_both_cities_users_need() {
        assertEquals(
                List.of(new Scaling("api", "bandung", 2, 8, 8)),
                RoomForecast.ifLost(estate(1200, 12), GivenEstate.JAKARTA));
    }

    @Test
    void what_can_not_be_scaled_that_far_is_not_enough() {
        assertEquals(
                List.of(new Scaling("api", "bandung", 2, 5, 8)),
                RoomForecast.ifLost(estate(1200, 5), GivenEstate.JAKARTA));
    }

    @Test
    void of_a_city_whose_users_go_where_nothing_scales_nothing_is_said() {
        assertEquals(List.of(), RoomForecast.ifLost(estate(1200, 12), GivenEstate.BANDUNG));
    }

    private static EstateState estate(int jakartas, int most) {
        var estate = GivenEstate.withServices(Map.of(
                "cities/bandung",
                beacon("bandung", 400, "\"rooms\":{\"api\":{\"ready\":2,\"most\":%d,\"carries\":200}}".formatted(most)),
                "cities/surabaya",
                beacon("surabaya", 100, "\"rooms\":{}")));
        estate.health().loaded(OptionalDouble.of(jakartas), OptionalDouble.empty());
        return estate;
    }

    private static String beacon(String city, int requests, String rooms) {
        return """
                {"city":"%s","role":"STANDBY","members":2,"healthy":2,"systemIdentifier":"7","timeline":1,"position":9000,\
                "permitEpoch":0,"fenceGraceMillis":32000,"fencedEpoch":0,"highestEpoch":1,\
                "traffic":{"services":{"api":"MAIN"},"requestsPerSecond":%d,%s}}""".formatted(city, requests, rooms);
    }
}
