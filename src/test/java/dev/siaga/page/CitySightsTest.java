package dev.siaga.page;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.Quantiles;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.Serving;
import dev.siaga.rules.watch.CityFindings;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class CitySightsTest {
    private static final CityCluster BANDUNG = Serialization.unmarshal(
            "spec: {capacity: {peakRequestsPerSecond: 3000, headroomPercent: 50}}", CityCluster.class);

    @Test
    void the_line_of_a_city_is_its_peak_with_headroom() {
        assertEquals(OptionalDouble.of(4500), line(Map.of()));
    }

    @Test
    void where_all_services_scale_it_is_what_they_can_be_scaled_to() {
        assertEquals(OptionalDouble.of(1200), line(Map.of("api", new Room(2, 6, 200))));
    }

    private static OptionalDouble line(Map<String, Room> rooms) {
        var traffic = new CityTraffic(
                Map.of("api", Serving.MAIN),
                OptionalDouble.of(1300),
                OptionalDouble.empty(),
                Quantiles.UNKNOWN,
                rooms,
                Map.of());
        return CitySights.load(Optional.of(BANDUNG), traffic, CityFindings.NONE).line();
    }
}
