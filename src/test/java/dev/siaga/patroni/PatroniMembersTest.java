package dev.siaga.patroni;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.OperatorClock;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pods carry the scope's label, whoever gave it to them. */
@EnableKubernetesMockClient(https = false)
class PatroniMembersTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Map<String, String> NOTED =
            Map.of("status", "{\"role\":\"primary\",\"state\":\"running\",\"version\":\"4.1.5\"}");

    KubernetesMockServer server;
    KubernetesClient client;

    private final LocalCity city = GivenEstate.at(OperatorClock.SYSTEM).local();

    @ParameterizedTest
    @ValueSource(strings = {"", "ready", "{}", "[]", "{\"phase\":\"ready\"}"})
    void a_pod_without_patronis_own_mark_is_never_deleted(String status) {
        Pod shop = pod(status.isEmpty() ? Map.of() : Map.of("status", status));

        assertFalse(members(shop).expel(city, List.of("db-0"), NOON));

        assertEquals(0, server.getRequestCount());
    }

    @Test
    void a_member_is_deleted() {
        server.expect()
                .delete()
                .withPath("/api/v1/namespaces/orders/pods/db-0")
                .andReturn(200, "{}")
                .once();
        Pod member = pod(NOTED);

        assertTrue(members(member).expel(city, List.of("db-0"), NOON));

        assertEquals(1, server.getRequestCount());
    }

    @Test
    void the_data_of_a_pod_without_patronis_own_mark_is_never_deleted() {
        var recloning = new Recloning(client, members(pod(Map.of())), null);

        String obstacle =
                recloning.deleteOld(GivenEstate.at(OperatorClock.SYSTEM), NOON).orElseThrow();

        assertTrue(obstacle.startsWith("db-0 carries the label cluster-name=orders-db, and Patroni has noted"));
        assertEquals(0, server.getRequestCount());
    }

    /** The watch of Pods may be behind, and the StatefulSet has made the next one already. */
    @Test
    void a_clone_deletes_only_the_pod_that_it_has_seen() throws InterruptedException {
        new Recloning(client, members(pod(NOTED)), null).deleteOld(GivenEstate.at(OperatorClock.SYSTEM), NOON);

        String options = server.getLastRequest().getUtf8Body();
        assertTrue(options.contains("\"preconditions\":{\"uid\":\"7\"}"), options);
    }

    /** As when the city has just got its power back. */
    @Test
    void an_authority_that_could_not_be_read_is_read_again_soon() {
        String path = "/api/v1/namespaces/orders/secrets/ca";
        server.expect().get().withPath(path).andReturn(404, "{}").once();
        server.expect()
                .get()
                .withPath(path)
                .andReturn(200, "{\"kind\":\"Secret\",\"metadata\":{\"name\":\"ca\"},\"data\":{\"ca.crt\":\"Y2E=\"}}")
                .always();
        var guarded = new LocalCity(
                city.namespace(),
                city.scopeLabel(),
                city.scope(),
                "https",
                city.port(),
                Optional.empty(),
                Optional.of("ca"),
                city.slot(),
                city.slotsOfOthers(),
                city.dataClaims(),
                city.placing(),
                city.barred(),
                city.maker());
        Pod member = pod(Map.of());
        member.getStatus().setPodIP("10.10.1.2");
        PatroniMembers members = members(member);

        assertTrue(members.member(guarded, member).orElseThrow().access().tls().isEmpty());
        await().atMost(Duration.ofSeconds(20))
                .until(() -> members.member(guarded, member)
                        .orElseThrow()
                        .access()
                        .tls()
                        .isPresent());
    }

    private PatroniMembers members(Pod... pods) {
        return new PatroniMembers(client, null) {
            @Override
            public Optional<List<Pod>> pods(LocalCity any) {
                return Optional.of(List.of(pods));
            }
        };
    }

    private static Pod pod(Map<String, String> annotations) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace("orders")
                .withName("db-0")
                .withUid("7")
                .withCreationTimestamp(NOON.minusSeconds(60).toString())
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .endStatus()
                .build();
    }
}
