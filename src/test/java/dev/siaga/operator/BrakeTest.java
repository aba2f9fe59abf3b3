package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BrakeTest {
    private final AtomicLong millis = new AtomicLong(1000);
    private final Brake brake = new Brake(() -> Duration.ofMillis(millis.get()).toNanos());

    @Test
    void however_long_it_is_pressed_a_quarter_of_each_fourth_second_is_free() {
        brake.press(true);

        assertEquals(
                List.of(-4000L, 0L, 249L, 4000L),
                LongStream.of(-4000, -1, 0, 249, 250, 1000, 3999, 4000)
                        .filter(this::freeAt)
                        .boxed()
                        .toList());
    }

    @Test
    void it_is_remembered_for_a_few_rounds() {
        assertFalse(brake.drags());
        brake.press(true);

        millis.addAndGet(14_999);
        brake.press(false);
        assertTrue(brake.drags());
        millis.incrementAndGet();
        assertFalse(brake.drags());
    }

    @Test
    void after_its_release_slow_work_keeps_its_place_for_two_seconds() throws InterruptedException {
        brake.press(true);
        brake.press(false);
        var turnstile = Turnstile.brisk(brake);
        int oneTooMany = Turnstile.briskPlaces() + 1;
        var inside = new Phaser(oneTooMany);
        long start = System.nanoTime();

        for (Thread work : Stream.generate(
                        () -> Thread.startVirtualThread(() -> turnstile.run(inside::arriveAndAwaitAdvance)))
                .limit(oneTooMany)
                .toList()) {
            work.join();
        }

        assertTrue(System.nanoTime() - start >= Duration.ofSeconds(2).toNanos());
    }

    private boolean freeAt(long time) {
        millis.set(time);
        return !brake.holds();
    }

    @Test
    void work_waits_until_it_is_released() throws InterruptedException {
        brake.press(true);
        Thread work = Thread.startVirtualThread(brake::await);
        assertFalse(work.join(Brake.AGAIN.multipliedBy(3)));

        brake.press(false);

        assertTrue(work.join(Duration.ofSeconds(30)));
    }
}
