package dev.siaga.operator;

import io.javaoperatorsdk.operator.processing.event.rate.RateLimiter;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * On a busy operator, resources have their first turn one after another. The framework adds its finalizer then, before
 * any {@link Turnstile} and in all its threads at once. Each opens a connection, and among fifty handshakes the
 * operator can lose its lead.
 */
public final class FirstTurns implements RateLimiter<FirstTurns.Resource> {
    private static final Duration APART = Duration.ofMillis(100);
    /** Who waits asks again after this time, since the operator may have calmed down. */
    private static final Duration AGAIN = Duration.ofSeconds(2);

    /** The framework keeps one for each. */
    public static final class Resource implements RateLimitState {
        private OptionalLong dueAt = OptionalLong.empty();
    }

    private final BooleanSupplier busy;
    private final LongSupplier nanos;
    private OptionalLong freeAt = OptionalLong.empty();

    public FirstTurns() {
        this(Brake.FOR_PERMITS::drags, System::nanoTime);
    }

    FirstTurns(BooleanSupplier busy, LongSupplier nanos) {
        this.busy = busy;
        this.nanos = nanos;
    }

    @Override
    public Resource initState() {
        return new Resource();
    }

    @Override
    public synchronized Optional<Duration> isLimited(RateLimitState state) {
        Resource resource = (Resource) state;
        long now = nanos.getAsLong();
        if (!busy.getAsBoolean()) {
            resource.dueAt = OptionalLong.of(now);
        } else if (resource.dueAt.isEmpty()) {
            long due = now + Math.max(0, freeAt.orElse(now) - now);
            resource.dueAt = OptionalLong.of(due);
            freeAt = OptionalLong.of(due + APART.toNanos());
        }
        long left = resource.dueAt.orElseThrow() - now;
        return left > 0 ? Optional.of(Duration.ofNanos(Math.min(left, AGAIN.toNanos()))) : Optional.empty();
    }
}
