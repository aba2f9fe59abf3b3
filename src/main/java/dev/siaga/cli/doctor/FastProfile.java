package dev.siaga.cli.doctor;

import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;

/** The shortest timeouts that Siaga recommends. With them the primary still survives a leader election in the quorum. */
public final class FastProfile {
    public static final Duration LEASE = Duration.ofSeconds(6);
    public static final Duration RENEW_EVERY = Duration.ofSeconds(1);
    public static final Duration MARGIN = Duration.ofSeconds(1);
    public static final Timing.LockTiming PATRONI =
            PatroniFence.timing(Duration.ofSeconds(20), Duration.ofSeconds(2), Duration.ofSeconds(3));

    /** More than half the fence grace of these timeouts, so that it still doubles after a primary that fails soon. */
    public static final Duration DATABASE_DOWN_AFTER = Duration.ofSeconds(6);

    private FastProfile() {}
}
