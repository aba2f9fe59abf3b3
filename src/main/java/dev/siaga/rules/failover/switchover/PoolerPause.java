package dev.siaga.rules.failover.switchover;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** When the poolers of a city must hold back their clients. Every pause ends, whatever becomes of its switchover. */
public final class PoolerPause {
    /** How long a pause waits for open transactions. All other clients wait meanwhile. */
    public static final Duration TRANSACTIONS = Duration.ofSeconds(2);

    /** How long the primary city waits until all cities have paused. */
    public static final Duration ALL_CITIES = TRANSACTIONS.plusSeconds(1);

    /** From the start of the switchover. PgBouncer itself gives a waiting client up after twice that time. */
    static final Duration LONGEST = Duration.ofMinutes(1);

    private PoolerPause() {}

    /** The switchover for which the primary city may ask for a pause. */
    public static Optional<EpochRecord.Handover> underWay(Quorum quorum, Instant now) {
        return recent(quorum, now).filter(EpochRecord.Handover::open);
    }

    /**
     * Whether a pause that has begun goes on. An operator that has just started leaves it until it has asked the quorum.
     *
     * @param writable whether this city's {@code <policy>-rw} accepts writes
     */
    public static boolean lasts(Quorum quorum, Instant now, BooleanSupplier writable) {
        return quorum instanceof Quorum.Unreachable silent
                ? silent.untried()
                : recent(quorum, now)
                        .filter(move -> move.open() || !writable.getAsBoolean())
                        .isPresent();
    }

    /**
     * Whether another city that holds the epoch has said that it accepts writes. It completes its row of the history
     * before it sends its next heartbeat. After a cancelled switchover, that row is older than the demotion.
     */
    public static boolean holderWrites(Quorum.Reachable q, Optional<PrimaryChange> began) {
        return q.holderWrites()
                || q.holdersRecord().filter(held -> held.turned().isEmpty()).isPresent()
                        && began.flatMap(PrimaryChange::completedAt).isPresent();
    }

    private static Optional<EpochRecord.Handover> recent(Quorum quorum, Instant now) {
        return quorum instanceof Quorum.Reachable q
                ? q.epoch()
                        .flatMap(EpochRecord::handover)
                        .filter(move -> Duration.between(move.at(), now).abs().compareTo(LONGEST) < 0)
                : Optional.empty();
    }
}
