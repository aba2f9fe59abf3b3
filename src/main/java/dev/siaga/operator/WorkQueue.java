package dev.siaga.operator;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All work that the operator does for its estates, except the renewal of permits. Hundreds of requests at once would
 * delay those renewals, so only a few jobs run at a time, by priority. The queue holds at most one job for each key.
 *
 * <p>A job that takes long is usually waiting for a timeout. It goes on, but the next job starts beside it, so that an
 * estate that hangs doesn't stop the others.
 */
public final class WorkQueue {
    public static final WorkQueue SHARED = new WorkQueue(8, Duration.ofMillis(250));

    /** Of so many jobs, one is chosen by its age alone, so that no priority waits for ever (I7). */
    private static final int OLDEST_EVERY = 8;

    public enum Priority {
        /** Polls without which a permit could not be renewed, and timers that never block. */
        URGENT,
        /** Polls, decisions and routing of estates that Siaga guards. */
        FAILOVER,
        /** Adoptions, statuses, Events, Incidents and measurements. */
        BACKGROUND
    }

    private record Ticket(long number, CountDownLatch admitted, CountDownLatch done) {}

    private record Key(Object owner, Object subject) {}

    private final int slots;
    private final Duration slowAfter;
    private final Map<Priority, Deque<Ticket>> waiting = new EnumMap<>(Priority.class);

    /** The next job of each key. It is empty while the last one runs. */
    private final Map<Key, Optional<Runnable>> jobs = new HashMap<>();

    private int workers;
    private long issued;
    private long admitted;

    WorkQueue(int slots, Duration slowAfter) {
        this.slots = slots;
        this.slowAfter = slowAfter;
    }

    /** Returns at once. It replaces a job of the same owner and subject that waits, and follows one that runs. */
    public synchronized void submit(Priority priority, Object owner, Object subject, Runnable job) {
        var key = new Key(owner, subject);
        if (jobs.put(key, Optional.of(job)) == null) {
            start(priority, key);
        }
    }

    /** For a timer that asks again anyway: nothing is added while such a job waits or runs. */
    public synchronized void submitIfIdle(Priority priority, Object owner, Object subject, Runnable job) {
        if (!jobs.containsKey(new Key(owner, subject))) {
            submit(priority, owner, subject, job);
        }
    }

    /** Waits for its turn, and runs the job in the caller's thread. An interrupted caller doesn't wait. */
    public <T> T call(Priority priority, Supplier<T> job) {
        Ticket ticket = enqueue(priority);
        try {
            ticket.admitted().await();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        try {
            return job.get();
        } finally {
            ticket.done().countDown();
        }
    }

    public void run(Priority priority, Runnable job) {
        call(priority, () -> {
            job.run();
            return true;
        });
    }

    private void start(Priority priority, Key key) {
        Thread.startVirtualThread(() -> {
            try {
                run(priority, () -> take(key).run());
            } finally {
                finish(priority, key);
            }
        });
    }

    private synchronized Runnable take(Key key) {
        return jobs.put(key, Optional.empty()).orElseThrow();
    }

    private synchronized void finish(Priority priority, Key key) {
        if (!jobs.remove(key, Optional.empty())) {
            start(priority, key);
        }
    }

    private synchronized Ticket enqueue(Priority priority) {
        var ticket = new Ticket(issued++, new CountDownLatch(1), new CountDownLatch(1));
        waiting.computeIfAbsent(priority, _ -> new ArrayDeque<>()).add(ticket);
        if (workers < slots) {
            workers++;
            Thread.startVirtualThread(this::admit);
        }
        return ticket;
    }

    private void admit() {
        for (Optional<Ticket> next = next(); next.isPresent(); next = next()) {
            next.get().admitted().countDown();
            try {
                var _ = next.get().done().await(slowAfter.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException _) {
                // Nobody else knows this thread. It must not end while jobs wait.
            }
        }
    }

    /** Empty if nothing waits: the worker that asks must end then. */
    private synchronized Optional<Ticket> next() {
        Stream<Deque<Ticket>> lines = waiting.values().stream().filter(line -> !line.isEmpty());
        Optional<Deque<Ticket>> chosen = (admitted + 1) % OLDEST_EVERY == 0
                ? lines.min(Comparator.comparingLong(line -> line.getFirst().number()))
                : lines.findFirst();
        chosen.ifPresentOrElse(_ -> admitted++, () -> workers--);
        return chosen.map(Deque::removeFirst);
    }
}
