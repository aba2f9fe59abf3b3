package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets a reconciler ask for a turn, and tells it when a resource is gone. That needs no finalizer.
 *
 * @param <R> the kind
 */
public final class OwnEvents<R extends HasMetadata> extends SimpleInboundEventSource<R>
        implements ResourceEventAware<R> {
    private static final Duration LONGEST_TURN = Duration.ofMinutes(10);

    private final Consumer<R> gone;
    /** By uid. */
    private final Map<String, Long> goneAt = new ConcurrentHashMap<>();

    public OwnEvents(Consumer<R> gone) {
        super("own");
        this.gone = gone;
    }

    @Override
    public void onResourceDeleted(R resource) {
        long now = System.nanoTime();
        goneAt.values().removeIf(at -> now - at > LONGEST_TURN.toNanos());
        goneAt.put(uid(resource), now);
        gone.accept(resource);
    }

    /** After a break in the watch, a deletion and a new resource of the same name arrive as one change. */
    @Override
    public void onResourceUpdated(R now, R before) {
        // After a status was written, the framework may not know the earlier one.
        if (before != null && Uids.differ(before, now)) {
            onResourceDeleted(before);
        }
    }

    /** If the resource is gone after this turn, that is told again: the turn may have brought back what was forgotten. */
    public <T> T turn(R resource, Supplier<T> turn) {
        try {
            return turn.get();
        } finally {
            if (goneAt.containsKey(uid(resource))) {
                gone.accept(resource);
            }
        }
    }

    private static String uid(HasMetadata resource) {
        return resource.getMetadata().getUid();
    }
}
