package dev.siaga.rules.failover.model;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/** What a move of the primary cost: bytes of log that only the old primary had. */
public sealed interface Loss {

    /** It was counted, or proved to be nothing. */
    record Known(long bytes) implements Loss {}

    /**
     * Only the old primary knows, and it hasn't told yet, or can't tell exactly.
     *
     * @param atLeast what it had told that it had, and the new primary never received
     * @param atMost what is lost if all that may be lost is
     * @param within what it acknowledged in the last so much time may be lost, and nothing older
     */
    record Unknown(long atLeast, OptionalLong atMost, Optional<Duration> within) implements Loss {
        public static final Unknown UNBOUNDED = new Unknown(0, OptionalLong.empty(), Optional.empty());
    }

    default OptionalLong known() {
        return switch (this) {
            case Known(long bytes) -> OptionalLong.of(bytes);
            case Unknown _ -> OptionalLong.empty();
        };
    }

    /**
     * What may be lost with a primary that fell silent: whatever it acknowledged after its last report, until its fence closed at the latest. What it
     * had then was seen a renewal earlier.
     *
     * @param behind how old what the new primary has was at that report; empty when nobody knows
     * @param bytesPerSecond at which its log grew before, if it was followed for long enough
     */
    static Unknown silent(
            EpochRecord last,
            Lsn received,
            Duration renewal,
            Optional<Duration> behind,
            OptionalDouble bytesPerSecond) {
        Duration since = renewal.plus(last.lease()).plus(last.fenceGrace());
        long atLeast = last.position().aheadOf(received);
        long more = (long) Math.ceil(bytesPerSecond.orElse(0) * since.toMillis() / 1000);
        return new Unknown(
                atLeast, more > 0 ? OptionalLong.of(atLeast + more) : OptionalLong.empty(), behind.map(since::plus));
    }
}
