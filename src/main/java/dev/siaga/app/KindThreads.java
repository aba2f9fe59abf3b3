package dev.siaga.app;

import dev.siaga.operator.Turnstile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jboss.threads.EnhancedQueueExecutor;

/**
 * Runs the framework's turns. Some kinds have threads of their own, so that they never wait in line behind another kind.
 * Among many estates these take a few turns at a time: all at once would leave renewals no processor time. That includes
 * what the framework itself writes in a turn, a finalizer or a status.
 */
final class KindThreads extends AbstractExecutorService {
    private static final Duration IDLE = Duration.ofMinutes(1);

    /** The framework tells whose turn it is only in the turn's text, which begins with the controller's name. */
    private record Kind(String begins, ExecutorService threads, Turnstile turnstile) {}

    private final List<Kind> kinds;
    private final ExecutorService others;
    private final BooleanSupplier crowded;

    /**
     * @param apart by the name of the kind's controller
     * @param most threads of each
     */
    KindThreads(Map<String, Turnstile> apart, int most, BooleanSupplier crowded) {
        this.kinds = apart.entrySet().stream()
                .map(kind -> new Kind(kind.getKey() + " ", pool(kind.getKey(), most), kind.getValue()))
                .toList();
        this.others = pool("others", most);
        this.crowded = crowded;
    }

    /** Unlike Java's own pool, it starts a thread only if none is idle. */
    private static ExecutorService pool(String name, int most) {
        return new EnhancedQueueExecutor.Builder()
                .setCorePoolSize(0)
                .setMaximumPoolSize(most)
                .setKeepAliveTime(IDLE)
                .setThreadFactory(
                        Thread.ofPlatform().name("turn-" + name + "-", 1).factory())
                .setRegisterMBean(false)
                .build();
    }

    @Override
    public void execute(Runnable turn) {
        String whose = turn.toString();
        kinds.stream()
                .filter(kind -> whose.startsWith(kind.begins()))
                .findFirst()
                .ifPresentOrElse(kind -> kind.threads().execute(() -> take(kind, turn)), () -> others.execute(turn));
    }

    private void take(Kind kind, Runnable turn) {
        if (crowded.getAsBoolean()) {
            kind.turnstile().runInSteps(turn);
        } else {
            turn.run();
        }
    }

    private Stream<ExecutorService> pools() {
        return Stream.concat(kinds.stream().map(Kind::threads), Stream.of(others));
    }

    @Override
    public void shutdown() {
        pools().forEach(ExecutorService::shutdown);
    }

    @Override
    public List<Runnable> shutdownNow() {
        return pools().flatMap(pool -> pool.shutdownNow().stream()).toList();
    }

    @Override
    public boolean isShutdown() {
        return pools().allMatch(ExecutorService::isShutdown);
    }

    @Override
    public boolean isTerminated() {
        return pools().allMatch(ExecutorService::isTerminated);
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        long end = System.nanoTime() + unit.toNanos(timeout);
        for (ExecutorService pool : pools().toList()) {
            pool.awaitTermination(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
        }
        return isTerminated();
    }
}
