package dev.siaga.city;

import dev.siaga.estate.LocalCity;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** The Pods of one namespace that carry all of these labels, and are of that kind. */
public record PodSelection(String namespace, Map<String, String> labels, Predicate<Pod> kind) {
    public PodSelection {
        labels = Map.copyOf(labels);
    }

    /** All that carry the labels. */
    public PodSelection(String namespace, Map<String, String> labels) {
        this(namespace, labels, _ -> true);
    }

    public static PodSelection members(LocalCity city) {
        return new PodSelection(city.namespace(), Map.of(city.scopeLabel(), city.scope()), Membership::possible);
    }

    boolean takes(Pod pod) {
        return carriedBy(labels(pod)) && kind.test(pod);
    }

    /** Never null. */
    public static Map<String, String> labels(Pod pod) {
        return Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
    }

    private boolean carriedBy(Map<String, String> carried) {
        return carried.entrySet().containsAll(labels.entrySet());
    }
}
