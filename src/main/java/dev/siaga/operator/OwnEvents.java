package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.util.function.Consumer;

/**
 * Lets a reconciler ask for a turn, and tells it when a resource is gone: no finalizer holds up the deletion.
 *
 * @param <R> the kind
 */
public final class OwnEvents<R extends HasMetadata> extends SimpleInboundEventSource<R>
        implements ResourceEventAware<R> {
    private final Consumer<R> gone;

    public OwnEvents(Consumer<R> gone) {
        super("own");
        this.gone = gone;
    }

    @Override
    public void onResourceDeleted(R resource) {
        gone.accept(resource);
    }
}
