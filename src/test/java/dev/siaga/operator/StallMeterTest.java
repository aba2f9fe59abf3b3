package dev.siaga.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class StallMeterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @Test
    void a_busy_executor_shows_as_a_stall_while_it_lasts_and_the_sum_stays_afterwards() throws Exception {
        var meter = new StallMeter();
        var waiting = new LinkedBlockingQueue<Runnable>();
        Thread thread = meter.start(List.of(Runnable::run, waiting::add));
        try {
            await().atMost(PATIENCE).until(() -> meter.total().toMillis() >= 500);
            waiting.take().run();

            assertNotNull(waiting.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), "the next heartbeat");
            assertTrue(meter.total().toMillis() >= 500);
        } finally {
            thread.interrupt();
        }
    }

    @Test
    void a_timeout_is_excused_only_by_a_stall_of_half_its_length_during_the_request() {
        var clock = new TurnedClock();
        clock.stalls(Duration.ofMinutes(1));
        BooleanSupplier stalled = clock.stallsWithin(Duration.ofSeconds(2));

        clock.stalls(Duration.ofMillis(999));
        assertFalse(stalled.getAsBoolean());
        clock.stalls(Duration.ofMillis(1));
        assertTrue(stalled.getAsBoolean());
    }
}
