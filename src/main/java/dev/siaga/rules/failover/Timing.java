package dev.siaga.rules.failover;

import dev.siaga.rules.words.Longer;
import java.time.Duration;

/**
 * The times a policy sets. The lease is how long primacy lasts without renewal at the quorum; the permit inside the city ends earlier by
 * the margin, which covers clock differences inside one city. {@code patroni} is the slowest timing a city's Patroni may have.
 */
public record Timing(
        Duration lease,
        Duration renewEvery,
        Duration margin,
        PatroniTiming patroni,
        boolean watchdogRequired,
        Duration stopMargin,
        Duration databaseDownAfter,
        Duration recoveryTime,
        Duration recoveryPoint,
        Duration coolDown) {

    private static final int MOST_DOUBLINGS = 3;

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
     * The time within which Patroni itself stops accepting writes once it may not renew: with a required watchdog its ttl, within which a
     * frozen node is reset; else one loop and two rounds of retries, and what an immediate stop takes. A renewal carries the time at which it was
     * first tried and may be taken a round of retries later, so a loop counts as no shorter than that. Counted from the timing that was seen;
     * while none is, from the slowest that it may have.
     */
    public Duration fenceGrace(Evidence evidence) {
        PatroniTiming actual =
                evidence.settings().map(Evidence.Settings::timing).orElse(patroni);
        return watchdogRequired
                ? actual.ttl()
                : actual.loop()
                        .plus(actual.retryTimeout())
                        .plus(actual.renewal())
                        .plus(stopMargin);
    }

    /**
     * How long a primary city may be without a running primary after so many short reigns in a row. It doubles with each, up to eightfold: where
     * databases of all cities die, or are slow, every move costs what the next city lacks, and the primary would go round for ever.
     */
    public Duration databaseDownAfter(int shortReigns) {
        return doubled(databaseDownAfter, shortReigns);
    }

    /** What a wait becomes after so many short reigns in a row. */
    public static Duration doubled(Duration once, int shortReigns) {
        return once.multipliedBy(1L << Math.min(shortReigns, MOST_DOUBLINGS));
    }

    /**
     * How long after it was set back a quorum can't be trusted: sessions of before have expired then unless somebody keeps them, and so have permits
     * under epochs that it has forgotten, with all that wrote under them.
     */
    public Duration quiet(Evidence evidence) {
        return lease.plus(margin).plus(fenceGrace(evidence));
    }

    /**
     * Patroni's ttl, loop_wait and retry_timeout as it goes by them: it raises what is too low. {@code direct}: it speaks to the API servers
     * themselves ({@code bypass_api_service}).
     */
    public record PatroniTiming(Duration ttl, Duration loopWait, Duration retryTimeout, boolean direct) {
        private static final Duration LEAST_TTL = Duration.ofSeconds(20);
        private static final Duration LEAST_LOOP_WAIT = Duration.ofSeconds(1);
        private static final Duration LEAST_RETRY_TIMEOUT = Duration.ofSeconds(3);

        public PatroniTiming {
            ttl = Longer.of(ttl, LEAST_TTL);
            loopWait = Longer.of(loopWait, LEAST_LOOP_WAIT);
            retryTimeout = Longer.of(retryTimeout, LEAST_RETRY_TIMEOUT);
        }

        public PatroniTiming(Duration ttl, Duration loopWait, Duration retryTimeout) {
            this(ttl, loopWait, retryTimeout, false);
        }

        /** From the time that a renewal carries to the next loop. */
        private Duration loop() {
            return Longer.of(loopWait, direct ? retryTimeout.multipliedBy(2) : retryTimeout);
        }

        /**
         * How long Patroni tries to renew before it gives up. One that speaks to the API servers themselves may ask for their list before and after,
         * and give each of these as long.
         */
        private Duration renewal() {
            return direct ? retryTimeout.multipliedBy(3) : retryTimeout;
        }

        public boolean slowerThan(PatroniTiming bound) {
            return ttl.compareTo(bound.ttl) > 0
                    || loopWait.compareTo(bound.loopWait) > 0
                    || retryTimeout.compareTo(bound.retryTimeout) > 0;
        }
    }
}
