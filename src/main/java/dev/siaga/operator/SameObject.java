package dev.siaga.operator;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes the object that was seen in a namespace, and never the next one of its name. A watch may be behind, and a
 * request may arrive late. If the object is gone, nothing happens.
 */
public record SameObject<T extends HasMetadata>(KubernetesClient client, T seen, String plural) {
    /** For a kind that has a class of its own. */
    public SameObject(KubernetesClient client, T seen) {
        this(client, seen, seen.getPlural());
    }

    public void delete() {
        delete(options());
    }

    /** A Pod gets no more time than this to end. */
    public void deleteWithin(Duration grace) {
        delete(options().put("gracePeriodSeconds", grace.toSeconds()));
    }

    /** It stays if anybody has changed it since. */
    public void deleteIfUnchanged() {
        ObjectNode options = options();
        options.withObjectProperty("preconditions")
                .put("resourceVersion", seen.getMetadata().getResourceVersion());
        delete(options);
    }

    /** Sends a merge patch. Answers whether the object was still there. */
    public boolean merge(ObjectNode patch) {
        ObjectNode bound = patch.deepCopy();
        bound.withObjectProperty("metadata").put("uid", seen.getMetadata().getUid());
        return patch(PatchContext.of(PatchType.JSON_MERGE), bound.toString()).isPresent();
    }

    /** Nothing stays of what others have added to its spec. Answers the object as it is then, if it was still there. */
    public Optional<T> replaceSpec(Object spec) {
        var steps = List.of(
                Map.of(
                        "op",
                        "replace",
                        "path",
                        "/metadata/uid",
                        "value",
                        seen.getMetadata().getUid()),
                Map.of("op", "replace", "path", "/spec", "value", spec));
        return patch(
                Apply.by(PatchType.JSON), client.getKubernetesSerialization().asJson(steps));
    }

    /** The patch must name the uid: an API server lets nobody change that. */
    private Optional<T> patch(PatchContext how, String text) {
        try {
            return Optional.of(client.resource(seen).patch(how, text));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND || hasAnotherUid(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static boolean hasAnotherUid(KubernetesClientException refusal) {
        return Optional.ofNullable(refusal.getStatus()).map(Status::getDetails).stream()
                .flatMap(details -> details.getCauses().stream())
                .anyMatch(cause -> "metadata.uid".equals(cause.getField()));
    }

    private ObjectNode options() {
        ObjectNode options = JsonNodeFactory.instance.objectNode();
        options.put("apiVersion", "v1").put("kind", "DeleteOptions");
        options.putObject("preconditions").put("uid", seen.getMetadata().getUid());
        return options;
    }

    /** The client's own delete can't name a uid. */
    private void delete(ObjectNode options) {
        try {
            client.raw(path(), "DELETE", options.toString());
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                throw e;
            }
        }
    }

    private String path() {
        ObjectMeta meta = seen.getMetadata();
        String version = seen.getApiVersion();
        String root = version.contains("/") ? "/apis" : "/api";
        return String.join("/", root, version, "namespaces", meta.getNamespace(), plural, meta.getName());
    }
}
