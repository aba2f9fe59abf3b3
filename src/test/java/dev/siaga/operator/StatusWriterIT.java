package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.siaga.api.Definitions;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.GivenEstate;
import dev.siaga.lab.SingleCity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A status arrives late at a real API server. */
class StatusWriterIT {
    private static final long EPOCH = 7;

    private static SingleCity city;
    private static KubernetesClient client;

    @BeforeAll
    static void install(@TempDir Path folder) throws IOException {
        city = SingleCity.start(folder);
        client = city.client();
        Definitions.install(client);
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    /** An operator reads the epoch and the quorum's id back from the status. */
    @Test
    void the_next_policy_of_that_name_does_not_inherit_it() {
        FailoverPolicy deleted = create("replaced");
        client.resource(deleted).delete();
        FailoverPolicy next = create("replaced");

        Optional<FailoverPolicy> written = write(deleted);

        assertNull(client.resource(next).get().getStatus());
        assertEquals(Optional.empty(), written);
    }

    @Test
    void a_policy_that_was_edited_meanwhile_gets_it_and_keeps_the_edit() {
        FailoverPolicy seen = create("edited");
        FailoverPolicy edited = client.resource(seen).get();
        edited.getMetadata().setLabels(Map.of("team", "payments"));
        client.resource(edited).update();

        FailoverPolicy written = write(seen).orElseThrow();

        assertEquals(EPOCH, written.getStatus().epoch());
        assertEquals(Map.of("team", "payments"), written.getMetadata().getLabels());
    }

    private static FailoverPolicy create(String name) {
        FailoverPolicy policy = new FailoverPolicy();
        policy.getMetadata().setName(name);
        policy.setSpec(GivenEstate.policy().getSpec());
        return client.resource(policy).inNamespace("default").create();
    }

    private static Optional<FailoverPolicy> write(FailoverPolicy seen) {
        var status =
                client.getKubernetesSerialization().convertValue(Map.of("epoch", EPOCH), FailoverPolicyStatus.class);
        return new StatusWriter(client, "siaga").write(seen, StatusPatch.of(seen, status, FailoverPolicy::new));
    }
}
