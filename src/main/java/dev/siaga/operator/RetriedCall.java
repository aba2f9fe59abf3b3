package dev.siaga.operator;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jboss.logging.Logger;

/**
 * Says one thing to somebody who may not listen: each change once, again until it was taken, and one at a time. What changes meanwhile replaces what
 * was to be said.
 *
 * @param <S> what there is to say; equal is the same
 */
public final class RetriedCall<S> {
    private static final Logger LOG = Logger.getLogger(RetriedCall.class);

    private record News<S>(S state, Runnable call) {}

    private final String about;
    private final Executor threads;
    private final Duration pause;
    /** Ends the pause after a failure. What is new may be urgent, and may be taken. */
    private final Semaphore changed = new Semaphore(0);

    private Optional<News<S>> latest = Optional.empty();
    private Optional<News<S>> taken = Optional.empty();
    private boolean underway;

    public RetriedCall(String about, Executor threads, Duration pause) {
        this.about = about;
        this.threads = threads;
        this.pause = pause;
    }

    /** Returns at once. */
    public synchronized void say(S state, Runnable call) {
        if (latest.filter(news -> news.state().equals(state)).isPresent()) {
            return;
        }
        latest = Optional.of(new News<>(state, call));
        changed.release();
        if (!underway) {
            underway = true;
            threads.execute(this::insist);
        }
    }

    /** What there was to say last, taken or not. */
    public synchronized Optional<S> latest() {
        return latest.map(News::state);
    }

    /** Whether everything there was to say was taken. */
    public synchronized boolean settled() {
        return !underway;
    }

    /** Nothing more is said. */
    public synchronized void giveUp() {
        latest = Optional.empty();
    }

    private void insist() {
        try {
            for (Optional<News<S>> next = untaken(); next.isPresent(); next = untaken()) {
                if (!takes(next.get())) {
                    var _ = changed.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean takes(News<S> news) {
        doubt();
        try {
            WorkQueue.SHARED.run(WorkQueue.Priority.FAILOVER, news.call());
            took(news);
            return true;
        } catch (NotYet e) {
            LOG.infof("%s waits: %s", about, e.getMessage());
            return false;
        } catch (RuntimeException e) {
            LOG.warnf("%s state=%s not reported yet: %s", about, news.state(), e);
            return false;
        }
    }

    /** A call that fails may have arrived all the same: then what was taken before has to be said again. */
    private synchronized void doubt() {
        taken = Optional.empty();
    }

    private synchronized void took(News<S> news) {
        taken = Optional.of(news);
    }

    private synchronized Optional<News<S>> untaken() {
        changed.drainPermits();
        Optional<News<S>> next = latest.filter(news ->
                taken.filter(before -> before.state().equals(news.state())).isEmpty());
        underway = next.isPresent();
        return next;
    }
}
