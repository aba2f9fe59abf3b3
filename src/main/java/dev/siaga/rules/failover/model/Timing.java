package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.Longer;
import java.time.Duration;

/**
 * The times a policy sets. The lease is how long primacy lasts without renewal at the quorum; the permit inside the city ends earlier by
 * the margin, which covers clock differences inside one city. {@code lock} is the slowest timing a city's engine may have.
 */
public record Timing(
        Duration lease,
        Duration renewEvery,
        Duration margin,
        LockTiming lock,
        boolean watchdogRequired,
        Duration stopMargin,
        Duration databaseDownAfter,
        Duration recoveryTime,
        Duration recoveryPoint,
        Duration coolDown) {

    public static final int MISSED_RENEWALS = 3;
    private static final Duration SUSPECT_AT_LEAST = Duration.ofSeconds(3);
    private static final int MOST_DOUBLINGS = 3;

    /** How long the primary city may send no heartbeat before a synchronous estate suspects it. */
    public Duration suspectAfter() {
        return Longer.of(renewEvery.multipliedBy(MISSED_RENEWALS), SUSPECT_AT_LEAST);
    }

    /**
     * How long a permit lasts from the moment the keep-alive was sent: always ends before the quorum can expire the session, which
     * counts from the moment that keep-alive arrived.
     */
    public Duration permit() {
        return lease.minus(margin);
    }

    /** How far apart two cities' positions may seem although they are the same: that of each becomes known up to a renewal late. */
    public Duration resolution() {
        return renewEvery.multipliedBy(2);
    }

    /**
     * The time within which a running engine has demoted a primary whose lock it may not renew. A city waits for its
     * own members that long. A required watchdog resets a frozen machine within the lock's ttl. While
     * the engine's timing is unknown, the slowest allowed one counts.
     */
    public Duration demotionGrace(Observation observation) {
        return demotionGrace(lock(observation));
    }

    public LockTiming lock(Observation observation) {
        return observation.settings().map(Observation.Settings::timing).orElse(lock);
    }

    public Duration demotionGrace(LockTiming actual) {
        return watchdogRequired ? actual.ttl() : actual.demotesWithin().plus(stopMargin);
    }

    /** The fence grace where the agents guard every member. A frozen machine stops nothing, so a required watchdog still counts. */
    public Duration guardedGrace(LockTiming actual) {
        return watchdogRequired ? actual.ttl() : stopMargin;
    }

    /**
     * How long a primary city may be without a running primary after so many short reigns in a row. It doubles with each, up to eightfold: where
     * databases of all cities die, or are slow, every move costs what the next city lacks, and the primary would go round for ever.
     */
    public Duration databaseDownAfter(int shortTerms) {
        return doubled(databaseDownAfter, shortTerms);
    }

    /** What a wait becomes after so many short reigns in a row. */
    public static Duration doubled(Duration once, int shortTerms) {
        return once.multipliedBy(1L << Math.min(shortTerms, MOST_DOUBLINGS));
    }

    /**
     * How long after it was set back a quorum can't be trusted: sessions of before have expired then unless somebody keeps them, and so have permits
     * under epochs that it has forgotten, with all that wrote under them.
     */
    public Duration quiet(Observation observation) {
        return lease.plus(margin).plus(demotionGrace(observation));
    }

    /**
     * The timing of the engine's leader lock.
     *
     * @param demotesWithin how long a leader that may not renew the lock needs to begin its shutdown
     */
    public record LockTiming(Duration ttl, Duration loopWait, Duration retryTimeout, Duration demotesWithin) {
        public boolean slowerThan(LockTiming bound) {
            return ttl.compareTo(bound.ttl) > 0
                    || loopWait.compareTo(bound.loopWait) > 0
                    || retryTimeout.compareTo(bound.retryTimeout) > 0;
        }
    }
}
