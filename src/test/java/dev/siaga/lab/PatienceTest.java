package dev.siaga.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class PatienceTest {
    private static final Duration SHORT = Duration.ofMillis(50);

    @Test
    void what_is_found_at_a_later_look_is_given() {
        var looks = new AtomicInteger();

        int found = Patience.untilFound(
                "the third look",
                Duration.ofMinutes(1),
                () -> Optional.of(looks.incrementAndGet()).filter(look -> look == 3),
                () -> "");

        assertEquals(3, found);
    }

    @Test
    void what_does_not_come_fails_with_its_name_and_how_things_stand() {
        var failed = assertThrows(
                AssertionError.class, () -> Patience.until("rain", SHORT, () -> false, () -> "; the sun shines"));

        assertTrue(failed.getMessage().startsWith("rain did not come within "), failed::getMessage);
        assertTrue(failed.getMessage().endsWith("; the sun shines"), failed::getMessage);
    }

    @Test
    void what_breaks_once_and_heals_fails_a_watch() {
        var looks = new AtomicInteger();

        var failed = assertThrows(
                AssertionError.class,
                () -> Patience.throughout(Duration.ofMinutes(1), () -> assertNotEquals(2, looks.incrementAndGet())));

        assertEquals(2, looks.get(), failed::getMessage);
    }

    @Test
    void a_watch_ends_with_a_look_that_began_after_its_time() {
        var begun = Instant.now();
        var lastLook = new AtomicReference<Instant>();

        Patience.throughout(SHORT, () -> lastLook.set(Instant.now()));

        assertTrue(lastLook.get().isAfter(begun.plus(SHORT)));
    }

    @Test
    void what_is_to_be_steady_begins_its_time_again_after_a_break() {
        var looks = new AtomicInteger();

        Patience.untilSteady("calm", SHORT, Duration.ofMinutes(1), () -> looks.incrementAndGet() != 2);

        assertEquals(4, looks.get(), "the time begins at the third look, and is over at the next");
    }

    @Test
    void what_breaks_again_and_again_is_not_steady() {
        var looks = new AtomicInteger();

        var failed = assertThrows(
                AssertionError.class,
                () -> Patience.untilSteady(
                        "calm", Duration.ofSeconds(1), SHORT, () -> looks.incrementAndGet() % 2 == 0));

        assertTrue(failed.getMessage().startsWith("calm for 1 s in a row did not come"), failed::getMessage);
    }

    @Test
    void a_look_that_fails_is_told_as_it_failed() {
        var failed = assertThrows(
                IllegalStateException.class,
                () -> Patience.until("rain", SHORT, () -> {
                    throw new IllegalStateException("no window");
                }));

        assertEquals("no window", failed.getMessage());
    }
}
