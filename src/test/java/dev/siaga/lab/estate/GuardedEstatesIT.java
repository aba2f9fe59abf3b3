package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the fence must bear that has nothing to do with faults: names that are alike, and a long configuration. */
@Tag("slow")
class GuardedEstatesIT extends FaultScenario {
    private static final int LINES = 1200;

    @Test
    @Order(1)
    @Fault("colliding-names")
    void estates_whose_names_are_alike_stay_guarded_when_a_city_is_lost() throws IOException {
        var namesakes = new Namesakes(lab());
        namesakes.deploy();
        running()
                .until(
                        "both to be guarded in every city",
                        PATIENCE,
                        () -> City.ALL.stream().allMatch(namesakes::areGuarded));

        var looks = new AtomicInteger();
        faultBegins();
        lab().cutOff(old().name());
        running().until("another primary", PATIENCE, () -> {
            assertGuarded(namesakes, others(), looks);
            return running().estate().primary().isPresent();
        });
        var primary = takenOver("colliding-names");

        lab().healAll();
        assertEquals(primary, running().settle());
        assertGuarded(namesakes, City.ALL, looks);
        namesakes.remove();
        System.out.printf(
                "RESULT name=colliding-names-guarded looks=%d unguarded=0 dual_writer_ms=%d%n",
                looks.get(), running().judges().probe().dualWriterMillis());
    }

    @Test
    @Order(2)
    @Fault("long-configuration")
    void an_old_primary_with_a_long_configuration_becomes_a_standby() throws Exception {
        var lines = IntStream.range(0, LINES)
                .mapToObj("\"hostssl all all 10.1.2.0/24 scram-sha-256 # {%04d}\""::formatted)
                .collect(Collectors.joining(","));
        var configuration = configure(old(), "{\"postgresql\": {\"pg_hba\": [" + lines + "]}}");
        assertTrue(configuration.length() > 60_000, () -> "only " + configuration.length());

        faultBegins();
        lab().cutOff(old().name());
        var primary = takenOver("long-configuration");

        lab().healAll();
        assertEquals(primary, running().settle(), "the old primary streams from the new one");
        configure(old(), "{\"postgresql\": {\"pg_hba\": null}}");
    }

    private static void assertGuarded(Namesakes namesakes, List<City> cities, AtomicInteger looks) {
        cities.forEach(city -> assertTrue(namesakes.areGuarded(city), () -> "an estate is unguarded in " + city));
        looks.addAndGet(cities.size());
    }
}
