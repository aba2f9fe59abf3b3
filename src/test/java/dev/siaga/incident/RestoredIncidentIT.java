package dev.siaga.incident;

import static dev.siaga.incident.IncidentCity.deed;
import static dev.siaga.incident.IncidentCity.stamp;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.notify.Receiver;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.app.OperatorCity;
import dev.siaga.app.WholeOperator;
import dev.siaga.incident.resource.Origin;
import dev.siaga.lab.Patience;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a backup tool does: the same name and annotations, no status, another uid. */
@QuarkusTest
@TestProfile(WholeOperator.class)
class RestoredIncidentIT {
    /** A minute of it is for the quorum, which may know the course. */
    private static final Duration SOON = Duration.ofSeconds(100);

    private final KubernetesClient admin = OperatorCity.running().admin();
    private IncidentCity city;

    @BeforeEach
    void newNamespace() {
        city = IncidentCity.inNewNamespace(admin);
        city.route();
    }

    @AfterEach
    void stopReceivers() {
        city.close();
    }

    @Test
    void a_restored_incident_calls_nobody_and_ends_the_page_that_is_open() {
        city.declare("slow", "SEV2", "respondWithin: 1h", "resolveWithin: 1h");
        city.write("slow", "{\"acknowledged\":" + stamp("Budi") + "}");
        soon(() -> assertEquals("True Delivered", city.condition("slow", "Notified")));
        soon(() -> assertTrue(
                city.incident("slow").get().getMetadata().getAnnotations().containsKey(Origin.KNOWN_AS)));
        Incident backup = city.incident("slow").get();
        String uid = backup.getMetadata().getUid();
        city.incident("slow").delete();
        int before = city.first.taken().size();

        backup.setStatus(null);
        backup.getMetadata().setUid(null);
        backup.getMetadata().setResourceVersion(null);
        assertNotEquals(uid, admin.resource(backup).create().getMetadata().getUid());
        city.write("slow", "{\"mitigation\":" + deed("Budi", "rolled back") + "}");
        city.write("slow", "{\"resolution\":" + deed("Budi", "rolled back") + "}");

        soon(() -> assertTrue(told(before).stream().anyMatch(text -> text.contains("\"event_action\":\"resolve\""))));
        assertTrue(
                told(before).stream().allMatch(text -> text.contains(uid)),
                () -> told(before).toString());
        assertTrue(
                told(before).stream().noneMatch(text -> text.contains("\"event_action\":\"trigger\"")),
                () -> told(before).toString());
    }

    private List<String> told(int before) {
        return city.first.taken().stream()
                .skip(before)
                .map(Receiver.Request::body)
                .toList();
    }

    private static void soon(Patience.Attempt assertion) {
        Patience.untilDone("what the operator is to do", SOON, assertion, _ -> true);
    }
}
