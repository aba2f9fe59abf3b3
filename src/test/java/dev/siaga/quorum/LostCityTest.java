package dev.siaga.quorum;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static dev.siaga.estate.GivenEstate.beacon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateState;
import dev.siaga.rules.failover.model.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Surabaya writes all that its role at the quorum lets it write. Jakarta goes on. */
class LostCityTest extends ReadEstates {
    /** etcd takes no longer request. */
    private static final String LONGEST = "x".repeat(1_500_000);

    @ParameterizedTest
    @ValueSource(ints = {1, 40})
    void documents_too_long_for_any_answer_silence_no_estate(int many) {
        IntStream.range(0, many).forEach(this::estate);
        reader.readAll();
        estates.keySet().forEach(key -> quorum.put(key.beaconKey("surabaya"), LONGEST));
        estates.keySet()
                .forEach(key -> IntStream.range(0, 20).forEach(n -> quorum.put(key.prefix() + "moves/9" + n, LONGEST)));

        looks(4);

        estates.values().forEach(estate -> {
            assertEquals(Set.of(JAKARTA, BANDUNG), heard(estate).heartbeats().keySet());
            assertEquals(List.of(4L), epochs(estate));
            String told = reader.leftOut(estate.key()).orElseThrow().message();
            assertTrue(told.contains(estate.key().beaconKey("surabaya")), told);
            assertTrue(told.contains(estate.key().prefix() + "moves/"), told);
        });
    }

    @Test
    void moves_without_end_neither_silence_an_estate_nor_hide_its_last_move() {
        EstateState estate = estate(0);
        reader.readAll();
        String spaces = " ".repeat(5_000);
        IntStream.range(0, 2_000)
                .forEach(n -> quorum.put(estate.key().moveKey(1_000_000 + n), MOVE.formatted(n) + spaces));
        IntStream.range(0, 2_000)
                .forEach(n -> quorum.put(estate.key().moveKey(4) + "-" + n, MOVE.formatted(4) + spaces));

        looks(2);

        assertEquals(Optional.of(4L), heard(estate).epoch().map(e -> e.epoch()));
        assertEquals(List.of(4L), epochs(estate));
    }

    @Test
    void a_holder_that_is_too_long_is_not_taken_for_none() {
        EstateState estate = estate(0);
        EstateState other = estate(1);
        quorum.put(estate.key().holderKey(), LONGEST);

        looks(2);

        var silent = assertInstanceOf(
                Quorum.Unreachable.class, estate.snapshot(Instant.now()).quorum());
        assertEquals("the document " + estate.key().holderKey() + " can't be read", silent.why());
        heard(other);
    }

    @Test
    void a_city_that_is_healed_is_heard_again() {
        EstateState estate = estate(0);
        quorum.put(estate.key().beaconKey("surabaya"), LONGEST);
        looks(1);
        assertEquals(Set.of(JAKARTA, BANDUNG), heard(estate).heartbeats().keySet());

        quorum.put(estate.key().beaconKey("surabaya"), beacon(SURABAYA, "STANDBY", 200));
        clock.passes(Duration.ofSeconds(31));
        looks(2);

        assertEquals(
                Set.of(JAKARTA, BANDUNG, SURABAYA), heard(estate).heartbeats().keySet());
        assertEquals(Optional.empty(), reader.leftOut(estate.key()));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 12, 1000})
    void one_request_reads_all_estates_while_all_is_well(int many) {
        IntStream.range(0, many).forEach(this::estate);

        looks(3);

        assertEquals(3, quorum.asked);
        estates.values().forEach(LostCityTest::heard);
    }
}
