package dev.siaga.estate;

import java.time.Duration;

/**
 * For how long something is missed: from when it was last seen. But a busy operator looks seldom, and its own delay must
 * not count against a database. Times are nanoseconds of the operator's clock.
 */
final class Absence {
    private long since;
    private boolean missed;
    private long countedUntil;

    Absence(long now) {
        this.since = now;
        this.countedUntil = now;
    }

    synchronized void ends(long now) {
        since = now;
        missed = false;
        countedUntil = now;
    }

    /** The look of this time didn't show it. */
    synchronized void seen(long look) {
        if (!missed) {
            since += Math.max(0, look - since - PollSchedule.LONGEST_INTERVAL.toNanos());
        }
        missed = true;
        countedUntil = Math.max(since, look);
    }

    /** Nobody knows whether it was there since the last poll. */
    synchronized void skip(long now) {
        since += now - countedUntil;
        countedUntil = now;
    }

    synchronized Duration until(long now) {
        return Duration.ofNanos(now - since);
    }
}
