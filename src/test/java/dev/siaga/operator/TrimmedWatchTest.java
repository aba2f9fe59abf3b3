package dev.siaga.operator;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
class TrimmedWatchTest {
    private KubernetesClient client;

    @Test
    void an_object_that_was_there_before_the_start_is_told_whole_and_kept_trimmed() {
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName("one")
                        .withNamespace("orders")
                        .endMetadata()
                        .addToData("key", "value")
                        .build())
                .create();
        List<ConfigMap> told = new CopyOnWriteArrayList<>();

        var watch = new Watched<>(
                client.configMaps().inNamespace("orders"),
                whole ->
                        new ConfigMapBuilder().withMetadata(whole.getMetadata()).build(),
                Watched.handler(told::add, _ -> {}));
        try {
            await().atMost(Duration.ofSeconds(30)).until(() -> watch.isListed() && !told.isEmpty());

            assertEquals(Map.of("key", "value"), told.getFirst().getData());
            assertEquals(Map.of(), watch.in("orders").orElseThrow().getFirst().getData());
        } finally {
            watch.stop();
        }
    }
}
