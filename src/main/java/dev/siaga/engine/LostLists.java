package dev.siaga.engine;

import dev.siaga.adapter.agent.LostList;
import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.SameObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Optional;

/** The ConfigMaps with lost transactions, for members that may write none themselves. */
@Singleton
public class LostLists {
    private static final String LABEL = "siaga.dev/lost-transactions";

    private final KubernetesClient client;

    public LostLists(KubernetesClient client) {
        this.client = client;
    }

    public boolean exists(EstateState estate, String name) {
        return find(estate, name).isPresent();
    }

    public void create(EstateState estate, String name, LostList list) {
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(estate.key().namespace())
                        .withName(name)
                        .addToLabels(LABEL, "true")
                        .endMetadata()
                        .withData(list.data())
                        .withBinaryData(list.binaryData())
                        .build())
                .create();
    }

    /** Deletes those whose copy has expired. A member gives the name, so only one with the label counts. */
    public void expire(EstateState estate) {
        estate.keptCopies().stream()
                .filter(copy -> copy.report() != null
                        && Instant.parse(copy.expiresAt())
                                .isBefore(estate.clock().now()))
                .map(KeptCopy::report)
                .flatMap(name -> find(estate, name).stream())
                .filter(list -> list.getMetadata().getLabels().containsKey(LABEL))
                .forEach(list -> new SameObject<>(client, list).delete());
    }

    private Optional<ConfigMap> find(EstateState estate, String name) {
        return Optional.ofNullable(client.configMaps()
                .inNamespace(estate.key().namespace())
                .withName(name)
                .get());
    }
}
