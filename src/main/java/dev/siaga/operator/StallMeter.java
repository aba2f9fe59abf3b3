package dev.siaga.operator;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Measures how long the operator itself was unable to read answers: in a garbage collection, while its CPU was
 * throttled, or while an event loop or all carriers of virtual threads were busy. A timeout in such a time says
 * nothing about the peer.
 */
final class StallMeter {
    private static final Duration PERIOD = Duration.ofMillis(200);

    /** One value, so that a reader never sees a finished heartbeat together with its old beginning. */
    private record Reading(long stalled, long heartbeatDue) {}

    private volatile Optional<Reading> reading = Optional.empty();

    /** @param executors those that an answer passes. Each must run a heartbeat */
    Thread start(List<Executor> executors) {
        return Thread.ofPlatform().name("siaga-stall-meter").daemon(true).start(() -> measure(executors));
    }

    /** The sum since the start. It includes a stall that hasn't ended, or that the meter hasn't seen end yet. */
    Duration total() {
        return Duration.ofNanos(reading.map(StallMeter::untilNow).orElse(0L));
    }

    private static long untilNow(Reading last) {
        return last.stalled() + Math.max(0, System.nanoTime() - last.heartbeatDue());
    }

    private void measure(List<Executor> executors) {
        try {
            while (true) {
                reading = Optional.of(new Reading(total().toNanos(), System.nanoTime() + PERIOD.toNanos()));
                Thread.sleep(PERIOD);
                var heartbeats = new CountDownLatch(executors.size());
                executors.forEach(executor -> executor.execute(heartbeats::countDown));
                heartbeats.await();
            }
        } catch (InterruptedException | RejectedExecutionException _) {
            reading = Optional.empty(); // the operator is shutting down
        }
    }
}
