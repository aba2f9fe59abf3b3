package dev.siaga.agent;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Runs one query for all callers that wait, so that their number costs PostgreSQL nothing. A caller never gets the
 * answer of a query that began before it asked: the operator relies on that order.
 */
final class SharedQuery<T> {
    /** Between two queries. */
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Callable<T> query;
    private final Runnable disconnect;
    private FutureTask<T> next;
    private boolean wanted;
    private boolean disconnectWanted;

    SharedQuery(Callable<T> query, Runnable disconnect) {
        this.query = query;
        this.disconnect = disconnect;
        this.next = new FutureTask<>(query);
    }

    /** Cancelling it interrupts the query, for all its callers. */
    synchronized Future<T> ask() {
        if (next.isCancelled()) {
            next = new FutureTask<>(query);
        }
        wanted = true;
        notifyAll();
        return next;
    }

    synchronized void disconnect() {
        disconnectWanted = true;
        notifyAll();
    }

    /** The only thread that uses the session. It never returns. */
    void work() {
        while (true) {
            try {
                take().run();
                Thread.sleep(PAUSE);
            } catch (InterruptedException _) {
                // The query that it was meant for has ended.
            }
        }
    }

    private synchronized Runnable take() throws InterruptedException {
        while (!wanted && !disconnectWanted) {
            wait();
        }
        if (disconnectWanted) {
            disconnectWanted = false;
            return disconnect;
        }
        FutureTask<T> due = next;
        next = new FutureTask<>(query);
        wanted = false;
        return due;
    }
}
