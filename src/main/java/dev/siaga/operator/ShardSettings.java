package dev.siaga.operator;

import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.OptionalInt;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Which shard this operator belongs to, and how many estates it accepts. */
public record ShardSettings(Shard shard, OptionalInt maxEstates) {
    public ShardSettings {
        if (maxEstates.orElse(1) < 1) {
            throw new IllegalArgumentException("siaga.max-estates must be 1 or more: leave it out for no limit");
        }
    }

    @Singleton
    static class Configured {
        @Produces
        @Singleton
        ShardSettings settings(
                @ConfigProperty(name = "siaga.shard", defaultValue = "default") String shard,
                @ConfigProperty(name = "siaga.max-estates") OptionalInt maxEstates) {
            return new ShardSettings(Shard.configured(shard), maxEstates);
        }

        @Produces
        @Singleton
        Shard shard(ShardSettings settings) {
            return settings.shard();
        }
    }
}
