package dev.siaga.operator;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * While the permits of many estates are renewed, what can wait does. When the quorum was silent for a moment, they all
 * have statuses and Events to write, just when their permits are about to end.
 */
public final class RightOfWay {
    /** All work of an operator shares its processors. */
    public static final RightOfWay OF_RENEWALS = new RightOfWay(Duration.ofSeconds(1));

    private static final Duration AGAIN = Duration.ofMillis(50);

    private final Duration patience;
    private final AtomicInteger passing = new AtomicInteger();

    /** @param patience how long others wait at most: a renewal may hang */
    RightOfWay(Duration patience) {
        this.patience = patience;
    }

    public void take(Runnable urgent) {
        passing.incrementAndGet();
        try {
            urgent.run();
        } finally {
            passing.decrementAndGet();
        }
    }

    void give() {
        long since = System.nanoTime();
        while (passing.get() > 0
                && System.nanoTime() - since < patience.toNanos()
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(AGAIN.toNanos());
        }
    }
}
