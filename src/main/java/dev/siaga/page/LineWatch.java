package dev.siaga.page;

import dev.siaga.operator.Watched;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/**
 * Watches one kind and keeps of each object the line that the page shows, and no more: the objects themselves are many times as large, and the leading
 * replica's reconcilers hold them already. An object without a line isn't shown.
 */
final class LineWatch<T extends HasMetadata, L> {
    private static final Logger LOG = Logger.getLogger(LineWatch.class);

    private final Class<T> kind;
    private final Supplier<T> fresh;
    private final Function<T, Optional<L>> line;
    private final Map<String, Map<String, L>> lines = new ConcurrentHashMap<>();
    private Optional<Watched<T>> watch = Optional.empty();
    private Runnable changed = () -> {};

    LineWatch(Class<T> kind, Supplier<T> fresh, Function<T, Optional<L>> line) {
        this.kind = kind;
        this.fresh = fresh;
        this.line = line;
    }

    void start(KubernetesClient client, Runnable told) {
        changed = told;
        watch = Optional.of(new Watched<>(
                client.resources(kind).inAnyNamespace(), this::identity, Watched.handler(this::keep, this::drop)));
    }

    private T identity(T object) {
        T kept = fresh.get();
        kept.setMetadata(new ObjectMetaBuilder()
                .withNamespace(object.getMetadata().getNamespace())
                .withName(object.getMetadata().getName())
                .withUid(object.getMetadata().getUid())
                .withResourceVersion(object.getMetadata().getResourceVersion())
                .build());
        return kept;
    }

    void stop() {
        watch.ifPresent(Watched::stop);
    }

    boolean settled() {
        return watch.filter(Watched::isListed).isPresent();
    }

    Collection<L> in(String namespace) {
        return List.copyOf(lines.getOrDefault(namespace, Map.of()).values());
    }

    private void keep(T object) {
        read(object)
                .ifPresentOrElse(
                        kept -> lines.computeIfAbsent(
                                        object.getMetadata().getNamespace(), _ -> new ConcurrentHashMap<>())
                                .put(object.getMetadata().getName(), kept),
                        () -> drop(object));
        changed.run();
    }

    /** Whoever may write a resource writes its status at will. */
    private Optional<L> read(T object) {
        try {
            return line.apply(object);
        } catch (RuntimeException e) {
            LOG.warnf(e, "kind=%s key=%s isn't shown", kind.getSimpleName(), Cache.metaNamespaceKeyFunc(object));
            return Optional.empty();
        }
    }

    private void drop(T object) {
        lines.computeIfPresent(object.getMetadata().getNamespace(), (_, known) -> {
            known.remove(object.getMetadata().getName());
            return known.isEmpty() ? null : known;
        });
        changed.run();
    }
}
