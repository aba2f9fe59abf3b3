package dev.siaga.adapter.patroni;

import java.time.Duration;
import java.util.Optional;

/** For a client whose questions a test answers itself. */
public record GivenSettings(
        Duration connectTimeout, Duration readTimeout, Optional<Duration> actionTimeout, int maxAnswer)
        implements PatroniSettings {
    private static final Duration ONE_SECOND = Duration.ofSeconds(1);
    public static final PatroniSettings ANY = new GivenSettings(ONE_SECOND, ONE_SECOND, Optional.empty(), 1 << 20);
}
