package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One change of holder, as its two cities report it.
 *
 * @param from the holder before; empty when the estate was adopted
 * @param startedAt the last sign of life of the old primary
 * @param completedAt when the new primary was first seen working
 * @param lastCommit when the last transaction that both primaries have was committed, by the old primary's clock
 * @param reported whether the old primary has come back and reported what it alone had
 * @param divergedUntil when the old primary made its last commit, by its own clock
 */
public record PrimaryChange(
        long epoch,
        Optional<City> from,
        City to,
        String reason,
        Instant startedAt,
        Optional<Instant> completedAt,
        Loss loss,
        Optional<Instant> lastCommit,
        boolean reported,
        Optional<Instant> divergedUntil,
        Optional<Transactions> transactions) {
    /**
     * What only the old primary had committed, as its kept WAL shows it.
     *
     * @param rows the changes in the tables that had most, in words
     */
    public record Transactions(long count, String rows) {}

    /** From the last sign of the old primary until the new one worked; empty while it doesn't. */
    public Optional<Duration> took() {
        return completedAt.map(end -> Duration.between(startedAt, end));
    }

    /** The same as users read it. */
    public Optional<Double> tookSeconds() {
        return took().map(time -> time.toMillis() / 1000.0);
    }

    /** Whether this is the move of that epoch which began then, as a status writes it. A quorum that was set back may give an epoch twice. */
    public boolean is(Long ofEpoch, String began) {
        return Long.valueOf(epoch).equals(ofEpoch) && startedAt.toString().equals(began);
    }

    public boolean planned() {
        return reason.equals(Reason.SWITCHED_OVER.word());
    }

    /** Another city had to take over. An adoption moves nothing, and neither does a city that goes on by itself. */
    public boolean failover() {
        return from.filter(city -> !city.equals(to)).isPresent() && !planned();
    }

    /** Whether it relied on synchronous commits. */
    public boolean synchronous() {
        return Reason.synchronousFailover(reason);
    }

    /** The bytes of log that only the old primary had, by its own report. */
    public OptionalLong divergedBytes() {
        return reported ? loss.known() : OptionalLong.empty();
    }
}
