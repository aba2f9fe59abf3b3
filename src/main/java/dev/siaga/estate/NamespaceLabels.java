package dev.siaga.estate;

import dev.siaga.operator.Shard;
import dev.siaga.operator.Watched;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Which shard the label of each Namespace asks for, and whether such a shard exists. */
@Singleton
public class NamespaceLabels {

    private final KubernetesClient client;
    private final String operators;
    private final Map<String, Shard> labels = new ConcurrentHashMap<>();
    private final Map<Shard, Boolean> exists = new ConcurrentHashMap<>();
    private volatile Consumer<String> listener = _ -> {};

    public NamespaceLabels(KubernetesClient client, @ConfigProperty(name = "siaga.namespace") String operators) {
        this.client = client;
        this.operators = operators;
    }

    /** Blocks until the labels are listed. */
    void start(Consumer<String> changed) {
        new Watched<>(client.namespaces().withLabel(Shard.KEY), Watched.handler(this::put, this::remove))
                .awaitListed()
                .all()
                .orElseThrow()
                .forEach(this::put);
        listener = changed;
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
        listener.accept(namespace.getMetadata().getName());
    }

    private void remove(Namespace namespace) {
        labels.remove(namespace.getMetadata().getName());
        listener.accept(namespace.getMetadata().getName());
    }
}
