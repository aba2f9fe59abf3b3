package dev.siaga.operator;

import io.netty.channel.EventLoopGroup;
import io.quarkus.netty.MainEventLoopGroup;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The two clocks of a replica: the wall clock, which permits are judged by and which may be set, and one that only counts, by which
 * durations are measured. Its origin means nothing.
 */
public interface OperatorClock {
    OperatorClock SYSTEM = new System();

    Instant now();

    long nanoTime();

    /** Lets this time pass, and returns whether it has. A clock that a test sets can't do that. */
    default boolean sleep(Duration time) {
        return false;
    }

    /** For how long in all this replica was unable to read answers. */
    default Duration stalled() {
        return Duration.ZERO;
    }

    /**
     * Call it before a request. It then tells whether this replica has stalled for half of the request's timeout: a
     * missing answer is no evidence against the peer then.
     */
    default BooleanSupplier stallsWithin(Duration timeout) {
        Duration before = stalled();
        return () -> stalled().minus(before).compareTo(timeout.dividedBy(2)) >= 0;
    }

    /** The clocks of the machine. */
    @Singleton
    final class System implements OperatorClock {
        private final StallMeter stalls = new StallMeter();

        void start(@Observes StartupEvent started, @MainEventLoopGroup EventLoopGroup eventLoops) {
            List<Executor> executors = new ArrayList<>(List.of(Thread::startVirtualThread));
            eventLoops.forEach(executors::add);
            stalls.start(executors);
        }

        @Override
        public Duration stalled() {
            return stalls.total();
        }

        @Override
        public boolean sleep(Duration time) {
            LockSupport.parkNanos(time.toNanos());
            return true;
        }

        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public long nanoTime() {
            return java.lang.System.nanoTime();
        }
    }
}
