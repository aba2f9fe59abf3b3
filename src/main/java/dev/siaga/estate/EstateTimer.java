package dev.siaga.estate;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** Says for each estate when a periodic job is due. At first it is due at once. */
public final class EstateTimer {
    private final PerEstate<AtomicLong> dueAt =
            new PerEstate<>(estate -> new AtomicLong(estate.clock().nanoTime()));

    public boolean isDue(EstateView estate) {
        return dueAt.of(estate).get() - estate.clock().nanoTime() <= 0;
    }

    public void dueIn(EstateView estate, Duration time) {
        dueAt.of(estate).set(estate.clock().nanoTime() + time.toNanos());
    }
}
