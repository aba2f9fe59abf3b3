package dev.siaga.incident.notice;

import dev.siaga.adapter.notify.Couriers;
import dev.siaga.adapter.notify.Sink;
import dev.siaga.operator.Scheduler;
import dev.siaga.rules.incident.Courier;
import dev.siaga.rules.incident.Courier.Receipt;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Keeps what is on its way, each delivery on a thread of its own, so that a sink that hangs holds up nobody. What is on its way when the
 * operator ends is sent again after its restart, under the same key. Each key begins with its namespace and a slash, and a
 * namespace has only {@link #AT_ONCE} deliveries at a time.
 */
@Singleton
class Deliveries {
    private static final Logger LOG = Logger.getLogger(Deliveries.class);
    private static final Duration UNCLAIMED = Duration.ofMinutes(10);

    private static final long FORGOTTEN_TURNS = 20;
    static final int AT_ONCE = 32;
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    private record Journey(Future<Receipt> receipt, long begun) {}

    private final Couriers couriers;
    private final ExecutorService threads;
    private final Map<String, Journey> underway = new ConcurrentHashMap<>();
    private final Map<String, Long> turns = new ConcurrentHashMap<>();
    private final Map<String, Semaphore> namespaces = new ConcurrentHashMap<>();

    Deliveries(Couriers couriers, Scheduler scheduler) {
        this.threads = scheduler.threads();
        this.couriers = couriers;
    }

    /** Sends it, unless it is on its way already. */
    void start(String key, Supplier<Sink> sink, Function<Courier, Receipt> task) {
        underway.values().removeIf(j -> System.nanoTime() - j.begun() > UNCLAIMED.toNanos());
        underway.computeIfAbsent(
                key, _ -> new Journey(threads.submit(() -> attempt(key, sink, task)), System.nanoTime()));
    }

    /** The receipt, once; empty while it is still on its way after so long a wait. */
    Optional<Receipt> claim(String key, Duration wait) {
        Journey journey = underway.get(key);
        try {
            Receipt receipt = journey.receipt().get(Math.max(0, wait.toMillis()), TimeUnit.MILLISECONDS);
            underway.remove(key);
            return Optional.of(receipt);
        } catch (TimeoutException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            underway.remove(key);
            throw new IllegalStateException(e.getCause());
        }
    }

    /** Does it once in a turn, and asks for no receipt. */
    void once(String key, long turn, Supplier<Sink> sink, Function<Courier, Receipt> task) {
        turns.values().removeIf(last -> last < turn - FORGOTTEN_TURNS);
        Long last = turns.put(key, turn);
        if (last == null || last != turn) {
            threads.submit(() -> attempt(key, sink, task));
        }
    }

    /** Does it on the thread of whoever asks. */
    Receipt attempt(String key, Supplier<Sink> sink, Function<Courier, Receipt> task) {
        Semaphore share = namespaces.computeIfAbsent(key.split("/", 2)[0], _ -> new Semaphore(AT_ONCE, true));
        try {
            if (!share.tryAcquire(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return new Receipt.Later(
                        "%d other deliveries of this namespace are under way".formatted(AT_ONCE), Optional.empty());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new Receipt.Later("interrupted", Optional.empty());
        }
        try {
            return deliver(key, sink, task);
        } finally {
            share.release();
        }
    }

    private Receipt deliver(String key, Supplier<Sink> sink, Function<Courier, Receipt> task) {
        try {
            Receipt receipt = task.apply(couriers.to(sink.get()));
            LOG.debugf("delivery=%s receipt=%s", key, receipt);
            return receipt;
        } catch (RuntimeException e) {
            // A Secret that is missing, an API server that doesn't answer, or a defect: none may cost a notice.
            LOG.warnf("delivery=%s failed: %s", key, e.getMessage());
            return new Receipt.Later(String.valueOf(e.getMessage()), Optional.empty());
        }
    }
}
