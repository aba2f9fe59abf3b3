package dev.siaga.operator;

import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Whether the threads that read the API server's answers are behind. A slow request doesn't show that: if the server
 * hangs, more requests at once help, and if the operator is busy, they do harm.
 */
@Singleton
public class Backlog {
    private static final Duration LONG = Duration.ofMillis(250);

    private final AtomicBoolean seen = new AtomicBoolean();

    /** Stands in that thread's line, without keeping the caller waiting. */
    public void measure(Executor reader) {
        long since = System.nanoTime();
        reader.execute(() -> {
            if (System.nanoTime() - since > LONG.toNanos()) {
                seen.set(true);
            }
        });
    }

    /** Whether a line was long since the last call. */
    public boolean take() {
        return seen.getAndSet(false);
    }
}
