package dev.siaga.quorum;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.epoch;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When permits are short of time, reading the quorum must not get dearer. */
class ManyEstatesTest extends ReadEstates {
    @BeforeEach
    void a_hundred_are_known() {
        IntStream.range(0, 100).forEach(this::estate);
        looks(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 100})
    void after_a_silence_one_request_reads_them_all(int unanswered) {
        quorum.silent = true;
        for (int look = 0; look < unanswered; look++) {
            clock.passes(Duration.ofSeconds(3));
            reader.readAll();
        }
        quorum.silent = false;
        quorum.asked = 0;

        looks(2);

        assertEquals(2, quorum.asked);
        estates.values().forEach(ReadEstates::heard);
    }

    @Test
    void a_renewal_reads_its_own_estate_if_all_together_are_too_much() {
        EstateState estate = estate(0);
        quorum.put(estate.key().epochKey(), epoch(JAKARTA, 5));
        quorum.put(estate(1).key().beaconKey("surabaya"), "x".repeat(ShortAnswers.LONGEST));
        looks(1);
        quorum.asked = 0;

        reader.catchUp(estate);

        assertEquals(1, quorum.asked);
        assertEquals(5, heard(estate).epoch().orElseThrow().epoch());
    }

    @Test
    void renewals_that_went_by_an_old_reading_share_one_that_begins_after_them() throws InterruptedException {
        List<Thread> renewals = new ArrayList<>();
        quorum.asked = 0;
        quorum.meanwhile = () -> {
            quorum.meanwhile = () -> {};
            for (EstateState estate : estates.values()) {
                quorum.put(estate.key().epochKey(), epoch(JAKARTA, 5));
                renewals.add(Thread.startVirtualThread(() -> reader.catchUp(estate)));
            }
            await().until(() -> renewals.stream().allMatch(renewal -> renewal.getState() == Thread.State.WAITING));
        };

        reader.readAll();
        for (Thread renewal : renewals) {
            renewal.join();
        }

        assertEquals(2, quorum.asked);
        estates.values()
                .forEach(estate ->
                        assertEquals(5, heard(estate).epoch().orElseThrow().epoch()));
    }
}
