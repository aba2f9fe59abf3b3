package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;

/**
 * Where statuses are read and written.
 *
 * @param <R> the kind
 */
public interface StatusDesk<R extends HasMetadata> {
    /** The resource of that name, with what was written to it last; empty if there is none. */
    Optional<R> latest(R resource);

    void write(R seen, R patch);

    /** The framework's own way to write holds back what users change in a resource until the API server has answered: this one doesn't. */
    static <R extends HasMetadata> StatusDesk<R> of(Context<R> context) {
        return new StatusDesk<>() {
            @Override
            public Optional<R> latest(R resource) {
                // An operator that ends may still have hundreds in line, and a cache that was stopped throws.
                return context.eventSourceRetriever().getControllerEventSource().isRunning()
                        ? context.getPrimaryCache().get(ResourceID.fromResource(resource))
                        : Optional.empty();
            }

            @Override
            public void write(R seen, R patch) {
                new StatusWriter(
                                context.getClient(),
                                context.getControllerConfiguration().fieldManager())
                        .write(seen, patch)
                        .ifPresent(written -> context.eventSourceRetriever()
                                .getControllerEventSource()
                                .handleRecentResourceUpdate(ResourceID.fromResource(patch), written, patch));
            }
        };
    }
}
