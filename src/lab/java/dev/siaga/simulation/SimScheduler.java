package dev.siaga.simulation;

import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue.Priority;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Runs the product's tasks and jobs as threads of a simulated process. No job waits for another, so priorities don't matter. */
final class SimScheduler implements Scheduler {
    private record Key(Object owner, Object subject) {}

    private final Process process;
    private final InlineThreads threads;
    /** The next job of each key. It is empty while the last one runs. */
    private final Map<Key, Optional<Runnable>> jobs = new HashMap<>();

    SimScheduler(Process process) {
        this.process = process;
        this.threads = new InlineThreads(process.world);
    }

    @Override
    public void every(String name, Duration period, Priority priority, Runnable task) {
        onOwnThread(name, period, task);
    }

    /** A real timer is always a little late. */
    @Override
    public void onOwnThread(String name, Duration period, Runnable task) {
        process.every(period.toNanos() + process.world.between(World.MS / 10, 3 * World.MS), task);
    }

    @Override
    public void submit(Priority priority, Object owner, Object subject, Runnable job) {
        var key = new Key(owner, subject);
        if (jobs.put(key, Optional.of(job)) == null) {
            process.spawn(() -> {
                do {
                    process.once(jobs.put(key, Optional.empty()).orElseThrow());
                } while (!jobs.remove(key, Optional.empty()));
            });
        }
    }

    @Override
    public void submitIfIdle(Priority priority, Object owner, Object subject, Runnable job) {
        if (!jobs.containsKey(new Key(owner, subject))) {
            submit(priority, owner, subject, job);
        }
    }

    @Override
    public InlineThreads threads() {
        return threads;
    }

    @Override
    public boolean runsTasks() {
        return true;
    }
}
