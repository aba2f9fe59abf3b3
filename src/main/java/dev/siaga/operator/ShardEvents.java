package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.ResourceCache;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;

/**
 * Gives each resource of a namespace a reconciliation when the namespace changes its shard.
 *
 * @param <R> the kind
 */
final class ShardEvents<R extends HasMetadata> extends SimpleInboundEventSource<R> {
    private final ResourceCache<R> resources;

    ShardEvents(ResourceCache<R> resources) {
        super("shard");
        this.resources = resources;
    }

    void changed(String namespace) {
        // The SDK starts the cache after this source, and then reconciles everything in it.
        if (isRunning() && resources instanceof AbstractEventSource<?, ?> cache && cache.isRunning()) {
            resources.list(namespace, _ -> true).map(ResourceID::fromResource).forEach(this::propagateEvent);
        }
    }
}
