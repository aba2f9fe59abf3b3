package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.Longer;
import dev.siaga.rules.words.Shorter;
import java.time.Duration;
import java.util.Optional;

/**
 * How an asynchronous estate divides its RPO. The other cities can't tell a partition from a power failure. So the writes
 * that the primary acknowledges after its last renewal count as lost, and only the rest is left for replication lag.
 *
 * @param limitAfter how long after its last renewal a city without the quorum begins to stop its commits
 * @param toStop how long that takes
 */
public record RpoBudget(Duration rpo, Duration limitAfter, Duration toStop) {
    /** A quorum that answers later than this counts as silent. */
    public static final Duration SILENCE = Duration.ofSeconds(1);

    /** The quorum is read, and decisions are made, at least this often. */
    private static final Duration TURN = Duration.ofMillis(500);

    /** What is kept for replication lag, if the timeouts leave that much. */
    private static final Duration LAG = Duration.ofSeconds(2);

    /** The position in a renewal is about this old. */
    private static final Duration POLL_AGE = Duration.ofSeconds(1);

    public static RpoBudget of(Timing timing) {
        Duration toStop = timing.stopMargin().plus(TURN);
        // A partition can begin just before a renewal, and must be noticed first.
        Duration earliest = timing.renewEvery().plus(TURN).plus(SILENCE);
        Duration latest = timing.recoveryPoint().minus(toStop).minus(LAG);
        return new RpoBudget(timing.recoveryPoint(), Shorter.of(timing.permit(), Longer.of(earliest, latest)), toStop);
    }

    /** The replication lag that a candidate may have had at the last renewal. */
    public Duration lag() {
        return Longer.of(Duration.ZERO, rpo.minus(limitAfter).minus(toStop));
    }

    /** The shortest RPO that these timeouts can keep, if it is longer than the policy's. */
    public Optional<Duration> needed() {
        return Optional.of(limitAfter.plus(toStop).plus(POLL_AGE)).filter(least -> least.compareTo(rpo) > 0);
    }
}
