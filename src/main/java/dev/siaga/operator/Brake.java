package dev.siaga.operator;

import java.time.Duration;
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

    /** Permits may be late for a reason that no waiting mends. So of every four seconds, one is free. */
    private static final Duration CYCLE = Duration.ofSeconds(4);

    private static final Duration FREE = Duration.ofSeconds(1);

    private final LongSupplier nanos;
    private volatile boolean pressed;

    Brake(LongSupplier nanos) {
        this.nanos = nanos;
    }

    public void press(boolean needed) {
        pressed = needed;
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
