package dev.siaga.adapter.patroni;

import java.time.Duration;

/** For a client whose questions a test answers itself. */
public record GivenSettings(Duration connectTimeout, Duration readTimeout, int maxAnswer) implements PatroniSettings {
    private static final Duration ONE_SECOND = Duration.ofSeconds(1);
    public static final PatroniSettings ANY = new GivenSettings(ONE_SECOND, ONE_SECOND, 1 << 20);
}
