package dev.siaga.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Writes a status to the resource that it was made for, and never to the next one of that name. The API server ignores
 * a uid in such a patch, so the patch names a resource version.
 */
final class StatusWriter {
    private static final int TRIES = 5;

    private final KubernetesClient client;
    private final PatchContext apply;

    StatusWriter(KubernetesClient client, String fieldManager) {
        this.client = client;
        this.apply = new PatchContext.Builder()
                .withForce(true)
                .withFieldManager(fieldManager)
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .build();
    }

    /** The resource as it was written; empty if it was replaced. An edit since it was seen doesn't stop the write. */
    <R extends HasMetadata> Optional<R> write(R seen, R patch) {
        Optional<String> version = Optional.of(seen.getMetadata().getResourceVersion());
        for (int tried = 1; version.isPresent(); tried++) {
            patch.getMetadata().setResourceVersion(version.get());
            try {
                return Optional.of(client.resource(patch).subresource("status").patch(apply));
            } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT || tried == TRIES) {
                    throw e;
                }
                version = versionNow(seen);
            }
        }
        return Optional.empty();
    }

    /** By a list: Siaga may list all its kinds, but get only some. */
    private Optional<String> versionNow(HasMetadata seen) {
        var named = client.resources(seen.getClass())
                .inNamespace(seen.getMetadata().getNamespace())
                .withField("metadata.name", seen.getMetadata().getName())
                .list();
        return named.getItems().stream()
                .filter(now -> !Uids.differ(seen, now))
                .map(now -> now.getMetadata().getResourceVersion())
                .findFirst();
    }
}
