package dev.siaga.operator;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Keeps work from beginning while many permits are overdue, also work that a failover waits for. When a city is lost,
 * hundreds of estates move and open Incidents at once. That would end the permits of all, also of those that had no
 * fault. {@link RightOfWay} is the milder rule for every round of renewals.
 */
public final class Brake {
    /** All work of an operator shares its processors. */
    public static final Brake FOR_PERMITS = new Brake(System::nanoTime);

    /** Who waits asks again after this time. */
    static final Duration AGAIN = Duration.ofMillis(50);

    /** Permits may be late for a reason that no waiting mends. So a moment of each cycle is free. */
    private static final Duration CYCLE = Duration.ofSeconds(4);

    private static final Duration FREE = Duration.ofMillis(250);

    /** Several rounds: all that has waited would make the next one late again. */
    private static final Duration EASED = Duration.ofSeconds(15);

    private final LongSupplier nanos;
    private volatile boolean pressed;
    private volatile OptionalLong touchedAt = OptionalLong.empty();

    Brake(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public void press(boolean needed) {
        pressed = needed;
        if (needed) {
            touch();
        }
    }

    /** Nothing is stopped, but for a while slow work keeps its place at a {@link Turnstile}. */
    public void touch() {
        touchedAt = OptionalLong.of(nanos.getAsLong());
    }

    /** Whether it was pressed or touched lately: the operator has no time to spare. */
    public boolean drags() {
        OptionalLong at = touchedAt;
        return at.isPresent() && nanos.getAsLong() - at.getAsLong() < EASED.toNanos();
    }

    boolean holds() {
        return pressed && Math.floorMod(nanos.getAsLong(), CYCLE.toNanos()) >= FREE.toNanos();
    }

    void await() {
        while (holds() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(AGAIN.toNanos());
        }
    }
}
