package dev.siaga.operator;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Lets a few do their work at the same time, in the order in which they came. Hundreds at once would each open a
 * connection, and answers would be read too late, also those that renew permits. Who takes too long goes on, but gives
 * its place to the next: an estate that hangs stops no other.
 */
public final class Turnstile {
    private static final Duration MOMENT = Duration.ofMillis(250);
    private static final Duration LONG = Duration.ofSeconds(2);
    private static final BooleanSupplier NEVER = () -> false;

    private static final ScopedValue<Visit> CURRENT = ScopedValue.newInstance();

    private final class Visit {
        private final Thread thread = Thread.currentThread();
        private volatile boolean admitted;
        private long since;

        void awaitPlace() {
            // Who is interrupted doesn't wait: its work ends at its own first wait.
            while (!admitted && !thread.isInterrupted()) {
                LockSupport.parkNanos(Turnstile.this, toWait(this));
            }
        }

        void stepAside(Duration time) {
            leave(this);
            try {
                Thread.sleep(time);
            } catch (InterruptedException _) {
                thread.interrupt();
            }
            comeBack(this);
            awaitPlace();
        }
    }

    private final IntSupplier places;
    private final boolean givesWay;
    private final BooleanSupplier braked;
    private final Supplier<Duration> keptFor;
    private final Deque<Visit> waiting = new ArrayDeque<>();
    private final Deque<Visit> inside = new ArrayDeque<>();

    /** @param keptFor how long each keeps its place while others wait */
    public Turnstile(int places, Duration keptFor) {
        this(() -> places, () -> keptFor, false, NEVER);
    }

    Turnstile(IntSupplier places, Supplier<Duration> keptFor, boolean givesWay, BooleanSupplier braked) {
        this.braked = braked;
        this.givesWay = givesWay;
        this.places = places;
        this.keptFor = keptFor;
    }

    /** For work that nobody is waiting for. It gives way to renewals. */
    public static Turnstile unhurried() {
        return new Turnstile(() -> 3, () -> LONG, true, Brake.FOR_PERMITS::holds);
    }

    /** For work that a failover may be waiting for. */
    public static Turnstile brisk() {
        return brisk(Brake.FOR_PERMITS);
    }

    /** On an operator that is too busy, all work is slow. If each gave up its place for that, all would run at once. */
    static Turnstile brisk(Brake brake) {
        return new Turnstile(Turnstile::briskPlaces, () -> brake.drags() ? LONG : MOMENT, false, brake::holds);
    }

    /** For work that renewals need too. However many hang, on average one passes in this time. */
    public static Turnstile briskAtLeast(Supplier<Duration> oneIn) {
        return new Turnstile(
                Turnstile::briskPlaces,
                () -> Collections.min(List.of(MOMENT, oneIn.get().multipliedBy(briskPlaces()))),
                false,
                NEVER);
    }

    /** For work that asks only the API server: while that answers late, more questions don't help. */
    public static Turnstile patient() {
        return new Turnstile(Turnstile::briskPlaces, () -> LONG, false, NEVER);
    }

    static int briskPlaces() {
        return Math.clamp(2L * Processors.count(), 4, 32);
    }

    public void run(Runnable work) {
        get(() -> {
            work.run();
            return true;
        });
    }

    /** The same for work of many steps, which may {@link #stepAside} between them. */
    public void runInSteps(Runnable work) {
        pass(visit -> {
            ScopedValue.where(CURRENT, visit).run(work);
            return true;
        });
    }

    public <T> T get(Supplier<T> work) {
        return pass(_ -> work.get());
    }

    private <T> T pass(Function<Visit, T> work) {
        Visit visit = new Visit();
        try {
            arrive(visit);
            visit.awaitPlace();
            if (givesWay) {
                RightOfWay.OF_RENEWALS.give();
            }
            return work.apply(visit);
        } finally {
            leave(visit);
        }
    }

    /**
     * For work that asks again and again whether somebody else is done. Its place goes to the next for this time, and
     * then it is first in line. Outside {@link #runInSteps} it goes on at once.
     *
     * @return whether it has waited
     */
    public static boolean stepAside(Duration time) {
        if (CURRENT.isBound()) {
            CURRENT.get().stepAside(time);
        }
        return CURRENT.isBound();
    }

    private synchronized void comeBack(Visit visit) {
        visit.admitted = false;
        waiting.addFirst(visit);
        admit();
    }

    private synchronized void arrive(Visit visit) {
        waiting.addLast(visit);
        admit();
    }

    /** Only the first in line watches the clock and the brake. */
    private synchronized long toWait(Visit visit) {
        admit();
        if (visit.admitted) {
            return 0;
        }
        if (waiting.getFirst() != visit) {
            return Long.MAX_VALUE;
        }
        return hasRoom() ? Brake.AGAIN.toNanos() : Math.min(stillKept(), Brake.AGAIN.toNanos());
    }

    private synchronized void leave(Visit visit) {
        if (visit.admitted) {
            inside.remove(visit);
        } else {
            waiting.remove(visit);
            wake(waiting.peekFirst());
        }
        admit();
    }

    /** Nobody has to wake up for the next to pass: on a busy machine that takes longer than the work. */
    private void admit() {
        Visit first = waiting.peekFirst();
        while (!waiting.isEmpty() && hasRoom() && !braked.getAsBoolean()) {
            if (inside.size() == places.getAsInt()) {
                inside.removeFirst();
            }
            Visit next = waiting.removeFirst();
            next.since = System.nanoTime();
            next.admitted = true;
            inside.addLast(next);
            wake(next);
        }
        if (waiting.peekFirst() != first) {
            wake(waiting.peekFirst());
        }
    }

    private boolean hasRoom() {
        return inside.size() < places.getAsInt() || stillKept() <= 0;
    }

    private long stillKept() {
        return keptFor.get().toNanos() - (System.nanoTime() - inside.getFirst().since);
    }

    private static void wake(Visit visit) {
        if (visit != null && visit.thread != Thread.currentThread()) {
            LockSupport.unpark(visit.thread);
        }
    }
}
