package dev.siaga.incident.mirror;

import dev.siaga.operator.Refusal;
import dev.siaga.operator.Shard;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/**
 * Which incidents were in this cluster, for the next operator: what isn't there any more was deleted by somebody while
 * none ran. It lies in the cluster itself, because a cluster that is new, or was set back to a backup, has lost both,
 * and gets its incidents back from the quorum.
 */
@Singleton
class SeenBefore {
    private static final String BASE_NAME = "siaga-incidents-seen";
    private static final String KEY = "uids";
    private static final int MOST = 1000;
    private static final Logger LOG = Logger.getLogger(SeenBefore.class);

    private final KubernetesClient client;
    private final String name;
    private final String namespace;
    private Set<String> written = Set.of();

    SeenBefore(KubernetesClient client, Shard shard, @ConfigProperty(name = "siaga.namespace") String namespace) {
        this.client = client;
        this.name = shard.objectName(BASE_NAME);
        this.namespace = namespace;
    }

    /**
     * By their uids. An API server that doesn't answer fails this, and is to be asked again; one that refuses doesn't.
     */
    Set<String> read() {
        try {
            written = Optional.ofNullable(client.configMaps()
                            .inNamespace(namespace)
                            .withName(name)
                            .get())
                    .map(ConfigMap::getData)
                    .map(data -> data.get(KEY))
                    .filter(text -> !text.isBlank())
                    .<Set<String>>map(text -> new LinkedHashSet<>(List.of(text.split(" "))))
                    .orElse(Set.of());
        } catch (KubernetesClientException e) {
            if (e.getCode() <= 0) {
                throw e;
            }
            LOG.warnf("the ConfigMap %s/%s can't be read: %s", namespace, name, Refusal.words(e));
        }
        return written;
    }

    /** To be called before any of them goes to the quorum. */
    void write(Collection<String> uids) {
        Set<String> now = new LinkedHashSet<>(
                uids.stream().skip(Math.max(0, uids.size() - MOST)).toList());
        if (now.equals(written)) {
            return;
        }
        try {
            store(new ConfigMapBuilder()
                    .withNewMetadata()
                    .withName(name)
                    .withNamespace(namespace)
                    .endMetadata()
                    .addToData(KEY, String.join(" ", now))
                    .build());
        } catch (KubernetesClientException e) {
            LOG.warnf("the ConfigMap %s/%s can't be written: %s", namespace, name, Refusal.words(e));
        }
        // Tried again with the next change: incidents don't wait for it.
        written = now;
    }

    private void store(ConfigMap map) {
        if (client.resource(map).get() == null) {
            client.resource(map).create();
        } else {
            client.resource(map).patch(PatchContext.of(PatchType.JSON_MERGE), map);
        }
    }
}
