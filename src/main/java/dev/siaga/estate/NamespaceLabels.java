package dev.siaga.estate;

import dev.siaga.operator.Shard;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Which shard the label of each Namespace asks for, and whether such a shard exists. */
@Singleton
public class NamespaceLabels {
    private static final Logger LOG = Logger.getLogger(NamespaceLabels.class);

    private final KubernetesClient client;
    private final String operators;
    private final Map<String, Shard> labels = new ConcurrentHashMap<>();
    private final Map<Shard, Boolean> exists = new ConcurrentHashMap<>();
    private volatile Consumer<String> listener = _ -> {};

    public NamespaceLabels(KubernetesClient client, @ConfigProperty(name = "siaga.namespace") String operators) {
        this.client = client;
        this.operators = operators;
    }

    /** Blocks until the labels are listed. Without the permission for that, no namespace has one. */
    void start(Consumer<String> changed) {
        var forbidden = new CompletableFuture<Void>();
        SharedIndexInformer<Namespace> informer = client.namespaces()
                .withLabel(Shard.KEY)
                .runnableInformer(0)
                .exceptionHandler((_, failure) -> {
                    if (isForbidden(failure) && forbidden.complete(null)) {
                        LOG.warn("shards are ignored, because the operator may not list namespaces: apply config/rbac");
                    }
                    return true;
                })
                .addEventHandler(new Changed());
        CompletableFuture.anyOf(informer.start().toCompletableFuture(), forbidden)
                .join();
        informer.getStore().list().forEach(this::put);
        listener = changed;
    }

    private static boolean isForbidden(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof KubernetesClientException e
                        && e.getCode() == HttpURLConnection.HTTP_FORBIDDEN);
    }

    public Optional<Shard> label(String namespace) {
        return Optional.ofNullable(labels.get(namespace));
    }

    /** A label that names no existing shard is ignored: a typing error must not leave an estate without an operator. */
    Shard assigned(String namespace) {
        return label(namespace)
                .filter(shard -> exists.getOrDefault(shard, true))
                .orElse(Shard.DEFAULT);
    }

    /** Asks for the Lease of each shard that hasn't been seen yet. */
    void findShards(Shard own) {
        Set.copyOf(labels.values()).stream()
                .filter(shard -> !shard.isDefault() && !shard.equals(own) && !exists.getOrDefault(shard, false))
                .forEach(this::find);
    }

    private void find(Shard shard) {
        Boolean found = shard.isValid()
                && client.leases()
                                .inNamespace(operators)
                                .withName(shard.leaderLease())
                                .get()
                        != null;
        if (!found.equals(exists.put(shard, found))) {
            labels.keySet().stream()
                    .filter(namespace -> shard.equals(labels.get(namespace)))
                    .forEach(listener);
        }
    }

    private void put(Namespace namespace) {
        labels.put(
                namespace.getMetadata().getName(),
                new Shard(namespace.getMetadata().getLabels().get(Shard.KEY)));
    }

    private final class Changed implements ResourceEventHandler<Namespace> {
        @Override
        public void onAdd(Namespace added) {
            put(added);
            listener.accept(added.getMetadata().getName());
        }

        @Override
        public void onUpdate(Namespace before, Namespace now) {
            onAdd(now);
        }

        @Override
        public void onDelete(Namespace deleted, boolean finalStateUnknown) {
            labels.remove(deleted.getMetadata().getName());
            listener.accept(deleted.getMetadata().getName());
        }
    }
}
