package dev.siaga.operator;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.OptionalInt;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Which shard this operator belongs to, and how many estates it accepts. */
public record ShardSettings(Shard shard, int maxEstates) {
    /** The default memory of the operator's Pod is enough for so many. */
    private static final int DEFAULT_MAX_ESTATES = 100;

    public ShardSettings {
        if (maxEstates < 1) {
            throw new IllegalArgumentException(
                    "siaga.max-estates must be 1 or more: leave it out for " + DEFAULT_MAX_ESTATES);
        }
    }

    @Singleton
    static class Configured {
        @Produces
        @Singleton
        ShardSettings settings(
                @ConfigProperty(name = "siaga.shard", defaultValue = "default") String shard,
                @ConfigProperty(name = "siaga.max-estates", defaultValue = "100") OptionalInt maxEstates) {
            // A variable that is set, but empty, hides the default.
            return new ShardSettings(Shard.configured(shard), maxEstates.orElse(DEFAULT_MAX_ESTATES));
        }

        @Produces
        @Singleton
        Shard shard(ShardSettings settings) {
            return settings.shard();
        }
    }
}
