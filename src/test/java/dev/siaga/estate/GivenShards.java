package dev.siaga.estate;

import dev.siaga.operator.Shard;
import dev.siaga.operator.ShardChange;
import dev.siaga.operator.ShardSettings;
import java.util.function.Consumer;

/** The default shard of a city in which no namespace has a label. */
public final class GivenShards {
    private GivenShards() {}

    public static Shards onlyDefault() {
        return onlyDefault(100);
    }

    static Shards onlyDefault(int maxEstates) {
        var labels = new NamespaceLabels(null, "siaga-system") {
            @Override
            void start(Consumer<String> changed) {}
        };
        return new Shards(new ShardSettings(Shard.DEFAULT, maxEstates), labels, (Consumer<ShardChange>) _ -> {});
    }
}
