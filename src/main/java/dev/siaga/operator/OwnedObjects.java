package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Objects of another operator's kind, which this cluster may not have. Each belongs to a resource of Siaga's and is deleted with it. */
public final class OwnedObjects {
    public static final String MANAGED_BY = "app.kubernetes.io/managed-by";
    private static final Duration KNOWN_FOR = Duration.ofSeconds(20);

    public record Kind(String group, String version, String name, String plural) {
        public String apiVersion() {
            return group + "/" + version;
        }
    }

    private record Served(boolean served, long at) {}

    private final KubernetesClient client;
    private final Kind kind;
    private final AtomicReference<Optional<Served>> known = new AtomicReference<>(Optional.empty());

    public OwnedObjects(KubernetesClient client, Kind kind) {
        this.client = client;
        this.kind = kind;
    }

    /**
     * Whether this cluster has the kind. The API server is asked three times a minute at most, whoever wants to know; it needs no right to answer
     * that.
     */
    public boolean served() {
        Served now = known.get()
                .filter(last -> System.nanoTime() - last.at() < KNOWN_FOR.toNanos())
                .orElseGet(() -> new Served(client.supports(kind.apiVersion(), kind.name()), System.nanoTime()));
        known.set(Optional.of(now));
        return now.served();
    }

    /** Something went wrong: the kind may be gone. */
    public void lookAgain() {
        known.set(Optional.empty());
    }

    public Resource<GenericKubernetesResource> named(String namespace, String name) {
        var context = new ResourceDefinitionContext.Builder()
                .withGroup(kind.group())
                .withVersion(kind.version())
                .withKind(kind.name())
                .withPlural(kind.plural())
                .withNamespaced(true)
                .build();
        return client.genericKubernetesResources(context).inNamespace(namespace).withName(name);
    }

    /** Deletes what was found, and never what somebody has made under its name since. */
    public void delete(GenericKubernetesResource found) {
        new SameObject<>(client, found, kind.plural()).delete();
    }

    /** An object as it should be, in its owner's namespace. */
    public static GenericKubernetesResource manifest(
            Kind kind, HasMetadata owner, String name, Map<String, String> labels, Map<String, Object> spec) {
        var manifest = new GenericKubernetesResource();
        manifest.setApiVersion(kind.apiVersion());
        manifest.setKind(kind.name());
        manifest.setMetadata(new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(owner.getMetadata().getNamespace())
                .withLabels(labels)
                .addNewOwnerReference()
                .withApiVersion(owner.getApiVersion())
                .withKind(owner.getKind())
                .withName(owner.getMetadata().getName())
                .withUid(owner.getMetadata().getUid())
                .withController(true)
                .endOwnerReference()
                .build());
        manifest.setAdditionalProperty("spec", spec);
        return manifest;
    }

    /** What carries our name but is somebody else's stays as it is. */
    public static boolean ours(HasMetadata found, HasMetadata owner) {
        return "siaga".equals(labels(found).get(MANAGED_BY))
                || found.getMetadata().getOwnerReferences().stream()
                        .anyMatch(known ->
                                known.getUid().equals(owner.getMetadata().getUid()));
    }

    /** Whether it has the labels and the owner that are wanted; others may have added labels. */
    public static boolean marked(HasMetadata found, HasMetadata wanted) {
        return labels(found).entrySet().containsAll(labels(wanted).entrySet())
                && owners(found).containsAll(owners(wanted));
    }

    private static List<String> owners(HasMetadata resource) {
        return resource.getMetadata().getOwnerReferences().stream()
                .map(owner -> owner.getUid() + " " + owner.getController())
                .toList();
    }

    private static Map<String, String> labels(HasMetadata resource) {
        return Objects.requireNonNullElse(resource.getMetadata().getLabels(), Map.of());
    }
}
