package dev.siaga.estate;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.Forecast;
import dev.siaga.rules.failover.report.Readers;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Jakarta renews every 2 s. What is made of the positions that the other cities report, renewal by renewal. */
class LateStandbysTest {
    /** Why the estate isn't ready, whether Bandung may be read, and who would take over from Jakarta. */
    private record Judged(List<String> reasons, boolean readable, Optional<City> successor) {
        Judged(Snapshot seen) {
            this(
                    AlertLevel.of(seen).reasons(),
                    Readers.of(seen, BANDUNG),
                    Forecast.of(seen).getFirst().successor());
        }
    }

    private static final Judged IN_STEP = new Judged(List.of(), true, Optional.of(BANDUNG));
    private static final Judged LATE =
            new Judged(List.of("the replication lag of every standby city exceeds the RPO"), false, Optional.empty());

    private final TurnedClock clock = new TurnedClock(Instant.parse("2026-11-20T12:00:00Z"));
    private final EstateState estate = GivenEstate.at(clock);
    private final Map<String, String> documents = new HashMap<>(Map.of("holder", GivenEstate.holder(JAKARTA, 1)));
    private long revision;

    @Test
    void a_replica_that_has_just_started_in_the_primary_city_makes_nobody_late() {
        assertEquals(IN_STEP, renewed(100, 50, 90));
        assertEquals(IN_STEP, renewed(120, 70, 110));
        assertEquals(IN_STEP, renewed(140, 140, 110));
        assertEquals(IN_STEP, renewed(160, 140, 130));
        assertEquals(IN_STEP, renewed(180, 140, 150));
    }

    @Test
    void nor_does_it_where_it_is_the_only_one_and_has_read_one_earlier_renewal() {
        assertEquals(IN_STEP, renewed(100, 50, 130));
        assertEquals(IN_STEP, renewed(140, 140, 130));
    }

    @Test
    void cities_that_had_the_time_to_report_its_floor_are_late() {
        renewed(100, 50, 110);
        renewed(140, 140, 110);
        renewed(160, 140, 110);
        renewed(180, 140, 110);

        assertEquals(LATE, renewed(200, 140, 110));
    }

    @Test
    void behind_a_floor_that_is_a_recovery_point_old_they_are_late_at_once() {
        assertEquals(IN_STEP, renewed(100, 50, 60));
        assertEquals(LATE, renewed(120, 70, 60));
    }

    @Test
    void once_the_holder_is_gone_the_forecast_goes_by_its_floor_as_the_failover_does() {
        renewed(100, 50, 130);
        renewed(140, 140, 130);

        documents.remove("holder");

        assertEquals(Optional.empty(), read().successor());
    }

    private Judged renewed(long position, long floor, long reported) {
        documents.put(
                "epoch",
                GivenEstate.epoch(JAKARTA, 1)
                        .replace(
                                "\"position\":100,\"floor\":90",
                                "\"position\":%d,\"floor\":%d".formatted(position, floor)));
        documents.put("cities/jakarta", GivenEstate.beacon(JAKARTA, "PRIMARY", position));
        documents.put("cities/bandung", GivenEstate.beacon(BANDUNG, "STANDBY", reported));
        documents.put("cities/surabaya", GivenEstate.beacon(SURABAYA, "STANDBY", reported));
        return read();
    }

    private Judged read() {
        clock.passes(Duration.ofSeconds(2));
        revision++;
        estate.quorumSaid(clock.nanoTime(), GivenEstate.revision(revision), GivenEstate.reading(documents, revision));
        return new Judged(estate.snapshot(clock.now()));
    }
}
