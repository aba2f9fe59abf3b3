package dev.siaga.estate;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerLatencyTest {
    /** The clock that only counts may begin anywhere. */
    private static final long START = Math.subtractExact(Long.MAX_VALUE, 10);

    private final PeerLatency ways = new PeerLatency();

    @Test
    void a_city_that_answered_is_lost_when_a_question_of_since_then_was_not_answered() {
        ways.told(BANDUNG, START, millis(5));
        ways.told(BANDUNG, START + 20, Optional.empty());

        assertTrue(ways.lost(BANDUNG, START + 20));
        assertFalse(ways.lost(BANDUNG, START + 21), "that question says nothing of what happened later");
        assertFalse(ways.lost(SURABAYA, START));
    }

    @Test
    void one_that_answers_again_is_not_lost() {
        ways.told(BANDUNG, START, millis(5));
        ways.told(BANDUNG, START + 1, Optional.empty());
        ways.told(BANDUNG, START + 2, millis(5));

        assertFalse(ways.lost(BANDUNG, START));
    }

    @Test
    void one_that_never_answered_is_not_lost() {
        ways.told(BANDUNG, START, Optional.empty());

        assertFalse(ways.lost(BANDUNG, START));
        assertFalse(ways.answered(BANDUNG));
        assertEquals(Optional.empty(), ways.roundTrip(BANDUNG));
    }

    @Test
    void the_way_is_the_median_of_the_last_five_answers() {
        for (int took : new int[] {1, 1, 1, 12, 900, 13, 11, 14}) {
            ways.told(BANDUNG, START, millis(took));
        }

        assertEquals(millis(13), ways.roundTrip(BANDUNG));
    }

    @Test
    void what_the_former_address_of_a_city_answered_is_forgotten() {
        ways.leadsTo(BANDUNG, new Estate.Upstream("10.20.254.10", 5432));
        ways.told(BANDUNG, START, millis(5));
        ways.leadsTo(BANDUNG, new Estate.Upstream("10.20.254.10", 5432));
        assertTrue(ways.answered(BANDUNG));

        ways.leadsTo(BANDUNG, new Estate.Upstream("10.20.254.10", 5433));
        ways.told(BANDUNG, START + 1, Optional.empty());

        assertFalse(ways.lost(BANDUNG, START), "a typo must not look like a lost city");
    }

    private static Optional<Duration> millis(long took) {
        return Optional.of(Duration.ofMillis(took));
    }
}
