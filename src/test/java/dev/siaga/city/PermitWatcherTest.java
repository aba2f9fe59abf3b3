package dev.siaga.city;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
class PermitWatcherTest {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/shop/leases";
    private static final String LEASE =
            "{\"apiVersion\":\"coordination.k8s.io/v1\",\"kind\":\"Lease\",\"metadata\":{\"name\":\"orders-primacy\",\"namespace\":\"shop\",\"resourceVersion\":\"1\"}}";
    private static final Optional<String> REFUSED = Optional.of(
            "the API server refuses this city's permit, the Lease orders-primacy; let Siaga write it: no Leases here");

    KubernetesMockServer server;
    KubernetesClient client;

    private final EstateState estate = GivenEstate.of(new EstateKey("shop", "orders"), new City("jakarta"));

    @Test
    void aCityThatMayNotMakeItsPermitIsNoCandidateUntilItMay() {
        server.expect()
                .post()
                .withPath(LEASES + "?dryRun=All")
                .andReturn(403, refusal())
                .once();
        server.expect()
                .post()
                .withPath(LEASES + "?dryRun=All")
                .andReturn(201, LEASE)
                .once();

        look();
        assertEquals(REFUSED, estate.unsound());

        look();
        assertEquals(Optional.empty(), estate.unsound());
    }

    @Test
    void noAnswerAndNoOrdinaryConflictSaysAnything() {
        String path = LEASES + "/orders-primacy";
        server.expect().get().withPath(path).andReturn(200, LEASE).always();
        server.expect()
                .put()
                .withPath(path + "?dryRun=All")
                .andReturn(422, refusal())
                .once();
        server.expect()
                .put()
                .withPath(path + "?dryRun=All")
                .andReturn(409, refusal())
                .once();
        server.expect()
                .put()
                .withPath(path + "?dryRun=All")
                .andReturn(400, refusal())
                .once();

        for (int again = 0; again < 3; again++) {
            look();
            assertEquals(REFUSED, estate.unsound());
        }
    }

    private void look() {
        new PermitWatcher(client).look(estate, null);
    }

    private static Object refusal() {
        return new StatusBuilder().withMessage("no Leases here").build();
    }
}
