package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Objects that Siaga wrote, by what they belong to, and whether they still are as it left them. To look costs an API
 * server much less than to merge them again.
 */
public final class WrittenObjects {
    private final AtOnce client;
    private final Map<String, Map<String, HasMetadata>> written = new ConcurrentHashMap<>();

    public WrittenObjects(AtOnce client) {
        this.client = client;
    }

    /** Answers the part as it is then. */
    public <T extends HasMetadata> T apply(String whole, T part) {
        T applied = client.client().resource(part).patch(Apply.AS_SIAGA);
        keep(whole, applied);
        return applied;
    }

    /** Changes a part by a merge patch. False if there is no such object. */
    public boolean merge(String whole, HasMetadata part, String patch) {
        try {
            keep(whole, client.client().resource(part).patch(Apply.by(PatchType.JSON_MERGE), patch));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    /** Whether {@link #stands} looks at a part of this kind. */
    public boolean has(String whole, Class<? extends HasMetadata> kind) {
        return written.getOrDefault(whole, Map.of()).values().stream().anyMatch(kind::isInstance);
    }

    /** A part that is as it should be already. */
    public void keep(String whole, HasMetadata part) {
        written.computeIfAbsent(whole, _ -> new ConcurrentHashMap<>())
                .put(part.getKind() + "/" + part.getMetadata().getName(), part);
    }

    /** The object of this kind and name as it is now. Empty where there is none, or Siaga may not look. */
    public <T extends HasMetadata> Optional<T> read(T like) {
        try {
            return Optional.ofNullable(client.client().resource(like).get());
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public void forget(String whole) {
        written.remove(whole);
    }

    /** Whether nobody has changed a part since; false also where Siaga may not look. */
    public boolean stands(String whole) {
        Map<String, HasMetadata> parts = written.getOrDefault(whole, Map.of());
        return !parts.isEmpty() && parts.values().stream().allMatch(this::unchanged);
    }

    private boolean unchanged(HasMetadata before) {
        try {
            return read(before)
                    .map(now -> now.getMetadata().getResourceVersion())
                    .filter(version -> version.equals(before.getMetadata().getResourceVersion()))
                    .isPresent();
        } catch (KubernetesClientException _) {
            return false;
        }
    }
}
