package dev.siaga.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(crud = true, https = false)
class FloorNotesTest {
    KubernetesClient client;

    @ParameterizedTest
    @CsvSource({"orders-db, 2, 1", "orders-db, 0, 0", "orders-db, -1, 0", "../../shop/api, 2, 0"})
    void a_note_that_would_stop_a_workload_or_leave_the_namespace_is_ignored(String name, int found, int notes) {
        String note = "{\"kind\": \"StatefulSet\", \"name\": \"%s\", \"found\": %d, \"set\": 3, \"was\": 3}"
                .formatted(name, found);
        client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(FloorNotes.NAME)
                        .withNamespace("orders")
                        .endMetadata()
                        .addToData("StatefulSet.orders-db", note)
                        .build())
                .create();

        assertEquals(notes, new FloorNotes(client).read("orders").notes().size());
    }
}
