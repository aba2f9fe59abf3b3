package dev.siaga.city;

import dev.siaga.estate.EstateFollower;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Watched;
import dev.siaga.rules.failover.model.Member;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The Pods of each estate's namespace, watched once for all who ask for some of them: its members, its services' instances, its groups. Nobody
 * waits: one namespace whose Pods can't be listed holds up no other. While the API server is away, those that were last seen.
 */
@Singleton
public class EstatePods implements EstateFollower {
    private record Space(Watched<Pod> pods, VanishedPods vanished) {}

    private final KubernetesClient client;
    private final Map<String, Space> spaces = new ConcurrentHashMap<>();

    public EstatePods(KubernetesClient client) {
        this.client = client;
    }

    /** On its Node's network a Pod shares the address with whatever else runs there. */
    public static boolean onNode(Pod pod) {
        return pod.getSpec() != null && Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
    }

    @Override
    public void follow(EstateKey estate) {
        watch(estate.namespace());
    }

    @Override
    public void leave(EstateKey estate, LocalCity city) {
        forget(estate.namespace());
    }

    public void watch(String namespace) {
        spaces.computeIfAbsent(namespace, this::open);
    }

    private Space open(String namespace) {
        VanishedPods vanished = new VanishedPods(System::nanoTime);
        return new Space(new Watched<>(client.pods().inNamespace(namespace), CachedFields::pod, vanished), vanished);
    }

    public void forget(String namespace) {
        Optional.ofNullable(spaces.remove(namespace)).map(Space::pods).ifPresent(Watched::stop);
    }

    /** In the order of their names. Empty until they were listed once, and of a namespace without an estate: that isn't none. */
    public Optional<List<Pod>> of(PodSelection selection) {
        return Optional.ofNullable(spaces.get(selection.namespace()))
                .flatMap(space -> space.pods().all())
                .map(all -> all.stream()
                        .filter(selection::takes)
                        .sorted(Comparator.comparing(pod -> pod.getMetadata().getName()))
                        .toList());
    }

    /** Those of them that have vanished lately, with what is known of their containers. */
    public List<Member> vanished(PodSelection selection) {
        return Optional.ofNullable(spaces.get(selection.namespace()))
                .map(space -> space.vanished().lately(selection))
                .orElse(List.of());
    }
}
