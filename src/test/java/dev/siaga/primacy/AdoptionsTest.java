package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateKey;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Who may be taken up while others are. */
class AdoptionsTest {
    private static final Duration EVERY = Duration.ofSeconds(3);

    private final Adoptions adoptions = new Adoptions();

    @Test
    void the_next_waits_until_one_of_them_was_renewed() {
        assertTrue(IntStream.range(0, 4).allMatch(n -> begins(n, 0)));
        assertFalse(begins(4, 1));

        renews(2, Duration.ZERO);

        assertTrue(begins(4, 2));
    }

    @Test
    void each_that_was_renewed_makes_room_for_one_more_up_to_a_limit() {
        IntStream.range(0, 100).forEach(n -> {
            assertTrue(begins(n, 0));
            renews(n, Duration.ZERO);
        });

        assertEquals(24, IntStream.range(100, 200).filter(n -> begins(n, 0)).count());
    }

    @Test
    void after_a_renewal_that_failed_none_begins_for_a_while_and_then_a_few() {
        IntStream.range(0, 100).forEach(n -> {
            assertTrue(begins(n, 0));
            renews(n, Duration.ZERO);
        });

        adoptions.fallBehind(0);
        roundAt(9);

        assertEquals(0, IntStream.range(100, 200).filter(n -> begins(n, 9)).count());
        assertEquals(4, IntStream.range(100, 200).filter(n -> begins(n, 10)).count());
    }

    @Test
    void a_permit_that_is_renewed_late_shows_that_there_is_no_room_for_more() {
        IntStream.range(0, 10).forEach(n -> {
            assertTrue(begins(n, 0));
            renews(n, Duration.ofSeconds(2));
        });

        renews(3, Duration.ofSeconds(2).plusMillis(1));

        assertFalse(begins(10, 2));
        roundAt(3);
        assertEquals(7, IntStream.range(10, 100).filter(n -> begins(n, 3)).count());
    }

    @Test
    void what_was_renewed_before_makes_no_room() {
        IntStream.range(0, 100).forEach(_ -> renews(0, Duration.ZERO));

        assertEquals(4, IntStream.range(0, 100).filter(n -> begins(n, 0)).count());
    }

    @Test
    void one_that_has_begun_goes_on() {
        assertTrue(IntStream.range(0, 4).allMatch(n -> begins(n, 0)));

        assertTrue(begins(3, 1));
    }

    @Test
    void those_that_come_to_nothing_hold_up_nobody_for_good() {
        assertTrue(IntStream.range(0, 4).allMatch(n -> begins(n, 0)));
        assertFalse(begins(4, 15));

        assertFalse(begins(4, 16));
        assertTrue(begins(4, 26));
    }

    @Test
    void none_begins_while_the_next_round_of_renewals_is_late() {
        roundAt(0);
        assertTrue(begins(1, 4));
        assertFalse(begins(2, 5));

        roundAt(6);
        assertTrue(begins(2, 6));
    }

    @Test
    void an_operator_that_has_no_permit_any_more_takes_estates_up_again() {
        roundAt(0);

        assertFalse(begins(1, 19));
        assertTrue(begins(1, 20));
    }

    /** A quick one. */
    private void roundAt(int second) {
        adoptions.renewed(
                estate(0), Duration.ZERO, EVERY, Duration.ofSeconds(second).toNanos());
    }

    private void renews(int number, Duration took) {
        adoptions.renewed(estate(number), took, EVERY, 0);
    }

    private boolean begins(int number, int second) {
        return adoptions.begin(estate(number), Duration.ofSeconds(second).toNanos());
    }

    private static EstateKey estate(int number) {
        return new EstateKey("estate-" + number, "orders");
    }

    /** The last of two hundred is renewed three seconds after the round began. */
    private void slowRound(int second) {
        for (int i = 1; i <= 200; i++) {
            Duration took = Duration.ofMillis(15L * i);
            adoptions.renewed(estate(i), took, EVERY, took.plusSeconds(second).toNanos());
        }
    }

    @Test
    void where_two_rounds_in_a_row_are_slow_by_themselves_one_quick_round_is_no_room_for_more() {
        slowRound(0);
        slowRound(3);

        assertFalse(begins(0, 35));
        assertTrue(begins(0, 36));
    }

    @Test
    void a_round_that_is_slow_now_and_then_holds_up_the_next_estate_for_one_round() {
        slowRound(0);
        slowRound(9);
        roundAt(12);

        assertFalse(begins(0, 14));
        assertTrue(begins(0, 15));
    }
}
