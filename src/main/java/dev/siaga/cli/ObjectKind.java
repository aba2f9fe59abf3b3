package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.adapter.patroni.OwnersKind;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The objects of one kind as JSON, in the cluster's namespace. So a copy keeps the fields that this version doesn't know. A kind that a cluster doesn't
 * have has no objects there.
 */
public record ObjectKind(String group, String version, String name, String plural, boolean namespaced) {
    static final ObjectKind POLICY = of(FailoverPolicy.class);
    static final ObjectKind CITY = of(CityCluster.class);

    private static final String FIELD_OWNER = "kubectl-siaga";

    static ObjectKind of(Class<? extends HasMetadata> type) {
        return new ObjectKind(
                HasMetadata.getGroup(type),
                HasMetadata.getVersion(type),
                HasMetadata.getKind(type),
                HasMetadata.getPlural(type),
                Namespaced.class.isAssignableFrom(type));
    }

    static ObjectKind of(OwnersKind kind) {
        return new ObjectKind(kind.group(), kind.version(), kind.name(), kind.plural(), true);
    }

    /** A manifest of a namespaced kind must name its namespace. */
    public static ObjectKind of(JsonNode manifest) {
        String apiVersion = manifest.path("apiVersion").asText();
        String kind = manifest.path("kind").asText();
        return new ObjectKind(
                ApiVersionUtil.trimGroupOrNull(apiVersion),
                ApiVersionUtil.trimVersion(apiVersion),
                kind,
                Pluralize.toPlural(kind.toLowerCase(Locale.ROOT)),
                manifest.path("metadata").has("namespace"));
    }

    public static String nameOf(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    boolean has(JsonNode object) {
        return name.equals(object.path("kind").asText());
    }

    List<JsonNode> all(Cluster cluster) {
        return listed(cluster, () -> here(cluster).list());
    }

    List<JsonNode> everywhere(Cluster cluster) {
        return listed(cluster, () -> objects(cluster).inAnyNamespace().list());
    }

    public Optional<JsonNode> find(Cluster cluster, String object) {
        return Optional.ofNullable(
                        asked(cluster, () -> here(cluster).withName(object).get()))
                .map(found -> json(cluster, found));
    }

    /** By server-side apply. Answers what was stored. */
    public JsonNode apply(Cluster cluster, JsonNode object) {
        return apply(cluster, object, List.of());
    }

    /** Asks whether the API server would take it, and answers what it would store. */
    public JsonNode tryApply(Cluster cluster, JsonNode object) {
        return apply(cluster, object, List.of("All"));
    }

    void patch(Cluster cluster, String object, PatchType type, JsonNode patch) {
        PatchContext how = new PatchContext.Builder()
                .withPatchType(type)
                .withFieldManager(FIELD_OWNER)
                .build();
        asked(cluster, () -> here(cluster).withName(object).patch(how, patch.toString()));
    }

    /** Doesn't wait until it is gone. */
    void delete(Cluster cluster, String object) {
        asked(
                cluster,
                () -> here(cluster)
                        .withName(object)
                        .withPropagationPolicy(DeletionPropagation.BACKGROUND)
                        .delete());
    }

    private JsonNode apply(Cluster cluster, JsonNode object, List<String> dryRun) {
        var resource =
                cluster.client().getKubernetesSerialization().convertValue(object, GenericKubernetesResource.class);
        PatchContext how = new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(FIELD_OWNER)
                .withForce(true)
                .withDryRun(dryRun)
                .build();
        return json(
                cluster, asked(cluster, () -> here(cluster).resource(resource).patch(how)));
    }

    private List<JsonNode> listed(Cluster cluster, Supplier<GenericKubernetesResourceList> list) {
        try {
            // The items of a list of a built-in kind don't name their kind.
            return list.get().getItems().stream()
                    .map(item -> {
                        item.setKind(name);
                        return json(cluster, item);
                    })
                    .toList();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw cluster.problem(name, e);
        }
    }

    private <R> R asked(Cluster cluster, Supplier<R> question) {
        try {
            return question.get();
        } catch (KubernetesClientException e) {
            throw cluster.problem(name, e);
        }
    }

    private static JsonNode json(Cluster cluster, GenericKubernetesResource object) {
        return cluster.client().getKubernetesSerialization().convertValue(object, JsonNode.class);
    }

    private NonNamespaceOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            here(Cluster cluster) {
        return namespaced ? objects(cluster).inNamespace(cluster.namespace()) : objects(cluster);
    }

    private MixedOperation<
                    GenericKubernetesResource, GenericKubernetesResourceList, Resource<GenericKubernetesResource>>
            objects(Cluster cluster) {
        return cluster.client()
                .genericKubernetesResources(new ResourceDefinitionContext.Builder()
                        .withGroup(group)
                        .withVersion(version)
                        .withKind(name)
                        .withPlural(plural)
                        .withNamespaced(namespaced)
                        .build());
    }
}
