package dev.siaga.operator;

import dev.siaga.operator.WorkQueue.Priority;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** One timer thread submits the periodic tasks to the {@link WorkQueue}. */
@Singleton
public class QueueScheduler implements Scheduler {
    private static final Logger LOG = Logger.getLogger(QueueScheduler.class);

    private final boolean runsTasks;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, ScheduledExecutorService> timers = new ConcurrentHashMap<>();
    private final Map<String, Long> lastRun = new ConcurrentHashMap<>();
    private volatile boolean stopped;

    public QueueScheduler(@ConfigProperty(name = "siaga.loops", defaultValue = "true") boolean runsTasks) {
        this.runsTasks = runsTasks;
    }

    @Override
    public void every(String name, Duration period, Priority priority, Runnable task) {
        onOwnThread("timer", period, () -> submitIfIdle(priority, this, name, () -> runLogged(name, task)));
    }

    @Override
    public void onOwnThread(String name, Duration period, Runnable task) {
        if (runsTasks) {
            lastRun.put(name, System.nanoTime());
            timers.computeIfAbsent(name, QueueScheduler::timer).execute(() -> repeat(name, period, task));
        }
    }

    private static ScheduledExecutorService timer(String name) {
        return Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name("siaga-" + name).daemon().factory());
    }

    /** A fixed rate would make up for a slow run with a burst of runs. */
    private void repeat(String name, Duration period, Runnable task) {
        long began = System.nanoTime();
        runLogged(name, task);
        long ended = System.nanoTime();
        lastRun.put(name, ended);
        timers.get(name)
                .schedule(() -> repeat(name, period, task), began + period.toNanos() - ended, TimeUnit.NANOSECONDS);
    }

    private void runLogged(String name, Runnable task) {
        try {
            if (!stopped) {
                task.run();
            }
        } catch (RuntimeException | Error e) {
            LOG.warnf(e, "loop=%s failed, trying again", name);
        }
    }

    @Override
    public void submit(Priority priority, Object owner, Object subject, Runnable job) {
        WorkQueue.SHARED.submit(priority, owner, subject, job);
    }

    @Override
    public void submitIfIdle(Priority priority, Object owner, Object subject, Runnable job) {
        WorkQueue.SHARED.submitIfIdle(priority, owner, subject, job);
    }

    @Override
    public ExecutorService threads() {
        return threads;
    }

    @Override
    public boolean runsTasks() {
        return runsTasks;
    }

    /** The thread that has finished no run for the longest time, and that time. */
    public Map.Entry<String, Duration> slowest() {
        return lastRun.entrySet().stream()
                .map(last -> Map.entry(last.getKey(), Duration.ofNanos(System.nanoTime() - last.getValue())))
                .max(Map.Entry.comparingByValue())
                .orElse(Map.entry("none", Duration.ZERO));
    }

    /** A task that runs isn't interrupted: it may be writing a permit. */
    void stop(@Observes ShutdownEvent stopping) {
        stopped = true;
        timers.values().forEach(ScheduledExecutorService::shutdown);
    }
}
