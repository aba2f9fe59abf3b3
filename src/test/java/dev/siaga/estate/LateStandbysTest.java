package dev.siaga.estate;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Jakarta renews every 2 s. What is made of the positions that the other cities report, renewal by renewal. */
class LateStandbysTest {
    private static final List<String> LATE = List.of("no standby city is within the recovery point");

    private long seconds;

    private final EstateRuntime estate = GivenEstate.at(new OperatorClock() {
        @Override
        public Instant now() {
            return Instant.parse("2026-11-20T12:00:00Z").plusSeconds(seconds);
        }

        @Override
        public long nanoTime() {
            return Duration.ofSeconds(seconds).toNanos();
        }
    });

    @Test
    void a_replica_that_has_just_started_in_the_primary_city_makes_nobody_late() {
        assertEquals(List.of(), renewed(100, 50, 90));
        assertEquals(List.of(), renewed(120, 70, 110));

        assertEquals(List.of(), renewed(140, 140, 110));
        assertEquals(List.of(), renewed(160, 140, 130));
        assertEquals(List.of(), renewed(180, 140, 150));
    }

    @Test
    void nor_does_it_where_it_is_the_only_one_and_has_read_one_earlier_renewal() {
        assertEquals(List.of(), renewed(100, 50, 130));

        assertEquals(List.of(), renewed(140, 140, 130));
    }

    @Test
    void cities_that_had_the_time_to_report_its_floor_are_late() {
        renewed(100, 50, 110);
        renewed(140, 140, 110);
        renewed(160, 140, 110);

        assertEquals(LATE, renewed(180, 140, 110));
    }

    @Test
    void behind_a_floor_that_is_a_recovery_point_old_they_are_late_at_once() {
        assertEquals(List.of(), renewed(100, 50, 60));

        assertEquals(LATE, renewed(120, 70, 60));
    }

    /** Why the estate isn't ready after the next renewal. */
    private List<String> renewed(long position, long floor, long reported) {
        seconds += 2;
        Map<String, String> documents = Map.of(
                "holder", GivenEstate.holder(JAKARTA, 1),
                "epoch",
                        GivenEstate.epoch(JAKARTA, 1)
                                .replace(
                                        "\"position\":100,\"floor\":90",
                                        "\"position\":%d,\"floor\":%d".formatted(position, floor)),
                "cities/jakarta", GivenEstate.beacon(JAKARTA, "PRIMARY", position),
                "cities/bandung", GivenEstate.beacon(BANDUNG, "STANDBY", reported),
                "cities/surabaya", GivenEstate.beacon(SURABAYA, "STANDBY", reported));
        estate.quorumSaid(
                estate.clock().nanoTime(), GivenEstate.revision(seconds), GivenEstate.reading(documents, seconds));
        return Readiness.of(estate.snapshot(estate.clock().now())).reasons();
    }
}
