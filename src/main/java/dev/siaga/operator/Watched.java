package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Objects as a watch shows them. Nobody waits for it, and it never gives up: until the API server has listed the objects once, nothing is
 * known of them.
 */
public final class Watched<T extends HasMetadata> {
    /** What is listed no sooner holds up nobody for longer. */
    private static final Duration SOON = Duration.ofSeconds(2);

    private final SharedIndexInformer<T> informer;
    private final CompletableFuture<Void> listed = new CompletableFuture<>();
    private boolean stopped;

    private Watched(SharedIndexInformer<T> informer) {
        this.informer = informer.exceptionHandler((_, _) -> true);
        // An operator that has just started opens hundreds of watches.
        WorkQueue.SHARED.submit(WorkQueue.Priority.FAILOVER, this, "open", this::open);
    }

    private void open() {

        try {
            begin().toCompletableFuture().get(SOON.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException _) {
            // It goes on trying by itself.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized CompletionStage<Void> begin() {
        return stopped
                ? CompletableFuture.completedStage(null)
                : informer.start().thenRun(() -> listed.complete(null));
    }

    public Watched(Informable<T> objects) {
        this(objects.runnableInformer(0));
    }

    public Watched(Informable<T> objects, ResourceEventHandler<T> changes) {
        this(objects.runnableInformer(0).addEventHandler(changes));
    }

    /** Of each object only so much is kept in memory. It needs its name, namespace and resource version. */
    public Watched(Informable<T> objects, UnaryOperator<T> kept) {
        this(objects.runnableInformer(0).itemStore(new Trimmed<>(kept)));
    }

    /** The changes are told as well. */
    public Watched(Informable<T> objects, UnaryOperator<T> kept, ResourceEventHandler<T> changes) {
        this(objects.runnableInformer(0).itemStore(new Trimmed<>(kept)).addEventHandler(changes));
    }

    /** Each object that was added or changed is given to one consumer, and each that was deleted to the other. */
    public static <T extends HasMetadata> ResourceEventHandler<T> handler(Consumer<T> stored, Consumer<T> deleted) {
        return new ResourceEventHandler<>() {
            @Override
            public void onAdd(T added) {
                stored.accept(added);
            }

            @Override
            public void onUpdate(T before, T now) {
                if (Uids.differ(before, now)) {
                    deleted.accept(before); // It was deleted and made again while the watch was interrupted.
                }
                stored.accept(now);
            }

            @Override
            public void onDelete(T last, boolean finalStateUnknown) {
                deleted.accept(last);
            }
        };
    }

    /** Blocks for as long as the API server takes. It is only for the start of the operator. */
    public Watched<T> awaitListed() {
        listed.join();
        return this;
    }

    public boolean isListed() {
        return listed.isDone() || informer.hasSynced();
    }

    /** All of them; empty until they were listed. */
    public Optional<List<T>> all() {
        return isListed() ? Optional.of(informer.getStore().list()) : Optional.empty();
    }

    /** Those of one namespace, found without going through all; empty until they were listed. */
    public Optional<List<T>> in(String namespace) {
        return isListed()
                ? Optional.of(informer.getIndexer().byIndex(Cache.NAMESPACE_INDEX, namespace))
                : Optional.empty();
    }

    /** The cluster-wide object of this name, if it is known. */
    public Optional<T> find(String name) {
        return Optional.ofNullable(informer.getStore().getByKey(name));
    }

    public Optional<T> find(String namespace, String name) {
        return find(Cache.namespaceKeyFunc(namespace, name));
    }

    public synchronized void stop() {
        stopped = true;
        informer.stop();
    }

    private static final class Trimmed<T extends HasMetadata> extends BasicItemStore<T> {
        private final UnaryOperator<T> kept;

        Trimmed(UnaryOperator<T> kept) {
            super(Cache::metaNamespaceKeyFunc);
            this.kept = kept;
        }

        @Override
        public T put(String key, T object) {
            return super.put(key, kept.apply(object));
        }

        /** Otherwise the informer tells the objects of its first list from this store, and so trimmed. */
        @Override
        public boolean isFullState() {
            return false;
        }
    }
}
