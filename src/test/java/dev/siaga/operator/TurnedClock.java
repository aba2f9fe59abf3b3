package dev.siaga.operator;

import java.time.Duration;
import java.time.Instant;

/** A clock that stands still until a test turns it. */
public final class TurnedClock implements OperatorClock {
    private final Instant start;
    private Duration passed = Duration.ZERO;
    private Duration stalled = Duration.ZERO;

    public TurnedClock() {
        this(Instant.EPOCH);
    }

    public TurnedClock(Instant start) {
        this.start = start;
    }

    public void passes(Duration time) {
        passed = passed.plus(time);
    }

    /** So much time passes in which the operator can't read answers. */
    public void stalls(Duration time) {
        passes(time);
        stalled = stalled.plus(time);
    }

    @Override
    public Duration stalled() {
        return stalled;
    }

    @Override
    public Instant now() {
        return start.plus(passed);
    }

    @Override
    public long nanoTime() {
        return passed.toNanos();
    }
}
