package dev.siaga.lab;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** How long something is waited for, not counting what the machine kept its work waiting; but never longer than three times that. */
public final class Patience {
    private static final int AT_WORST = 3;
    private static final Duration EVERY = Duration.ofMillis(250);
    /** A look that takes longer hangs. */
    private static final Duration TO_LOOK = Duration.ofSeconds(30);

    /** Says by a failure that it didn't work, or doesn't hold. */
    public interface Attempt {
        void call() throws Exception;
    }

    private final Duration atMost;
    private final Instant since = Instant.now();
    private final Strain strain = Strain.ofMachine();

    private Patience(Duration atMost) {
        this.atMost = atMost;
    }

    /** Waits for a condition, and fails when it doesn't come. */
    public static void until(String what, Duration atMost, Callable<Boolean> condition) {
        until(what, atMost, condition, () -> "");
    }

    /** The same; the failure ends with how things stand. */
    public static void until(String what, Duration atMost, Callable<Boolean> condition, Supplier<String> standing) {
        untilFound(what, atMost, () -> Optional.of(condition.call()).filter(met -> met), standing);
    }

    /** The same for something that is found: a second look might miss it. */
    public static <T> T untilFound(
            String what, Duration atMost, Callable<Optional<T>> look, Supplier<String> standing) {
        var patience = new Patience(atMost);
        return await(what)
                .pollDelay(Duration.ZERO)
                .pollInterval(EVERY)
                .atMost(patience.longest().plus(TO_LOOK))
                .until(
                        () -> {
                            var found = look.call();
                            if (found.isEmpty() && patience.isOver()) {
                                throw new AssertionError(what + " did not come within " + patience + standing.get());
                            }
                            return found;
                        },
                        Optional::isPresent)
                .orElseThrow();
    }

    /** Tries again while a failure is one that time mends, and names the last one if that doesn't happen. */
    public static void untilDone(String what, Duration atMost, Attempt attempt, Predicate<Throwable> passes) {
        var last = new AtomicReference<Throwable>();
        Callable<Boolean> done = () -> {
            try {
                attempt.call();
                return true;
            } catch (Exception | AssertionError failure) {
                if (!passes.test(failure)) {
                    throw failure;
                }
                last.set(failure);
                return false;
            }
        };
        until(what, atMost, done, () -> ": " + last.get());
    }

    /**
     * Watches for a while, and fails at the first look that does. Awaitility's {@code during} begins again then, so it
     * lets pass what breaks and heals.
     */
    public static void throughout(Duration time, Attempt assertion) {
        throughout(time, EVERY, assertion);
    }

    /** The same for a look that costs much, and sees what it has missed. */
    public static void throughout(Duration time, Duration every, Attempt assertion) {
        var end = Instant.now().plus(time);
        await().pollDelay(Duration.ZERO)
                .pollInterval(every)
                .atMost(time.plus(TO_LOOK.multipliedBy(2)))
                .until(() -> {
                    var last = Instant.now().isAfter(end);
                    assertion.call();
                    return last;
                });
    }

    /**
     * Waits until a condition has held for a time without a break, as it may have one on a busy machine. For what must
     * never happen the condition throws: that fails at once.
     */
    public static void untilSteady(String what, Duration time, Duration atMost, Callable<Boolean> condition) {
        var since = new AtomicReference<Instant>();
        until("%s for %d s in a row".formatted(what, time.toSeconds()), atMost, () -> {
            var now = Instant.now();
            if (!condition.call()) {
                since.set(null);
                return false;
            }
            since.compareAndSet(null, Instant.now());
            return now.isAfter(since.get().plus(time));
        });
    }

    private Duration longest() {
        return atMost.multipliedBy(AT_WORST);
    }

    private boolean isOver() {
        var now = Instant.now();
        var waited = Duration.between(since, now);
        return waited.minus(strain.between(since, now)).compareTo(atMost) > 0 || waited.compareTo(longest()) > 0;
    }

    @Override
    public String toString() {
        var waited = Duration.between(since, Instant.now()).toSeconds();
        return "%d s on a machine of its own, %d s on this one".formatted(atMost.toSeconds(), waited);
    }
}
