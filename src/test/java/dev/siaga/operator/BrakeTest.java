package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BrakeTest {
    private final AtomicLong second = new AtomicLong(1);
    private final Brake brake = new Brake(() -> Duration.ofSeconds(second.get()).toNanos());

    @Test
    void however_long_it_is_pressed_every_fourth_second_is_free() {
        brake.press(true);

        assertEquals(
                List.of(-4L, 0L, 4L),
                LongStream.range(-6, 7).filter(this::freeAt).boxed().toList());
    }

    private boolean freeAt(long time) {
        second.set(time);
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
