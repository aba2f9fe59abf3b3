package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnableKubernetesMockClient(https = false)
class SightTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private static KubernetesMockServer server;
    private static KubernetesClient client;

    @Test
    void what_an_operator_left_behind_is_said_to_be_old() {
        Sight sight = sight(city("jakarta", 40), city("bandung", 41), city("of-another-estate", 0));

        assertEquals(
                Words.bad(
                        "no operator has written here for 40m, so all this may be outdated: see kubectl siaga doctor"),
                StatusText.of(sight, false, NOON).get(1));
    }

    @Test
    void one_city_that_was_seen_lately_shows_that_an_operator_runs() {
        assertEquals(
                Optional.empty(), sight(city("jakarta", 3), city("bandung", 40)).outdated(NOON));
    }

    @ParameterizedTest
    @CsvSource({"403, false", "400, true"})
    void only_a_user_without_the_right_to_the_cities_gets_no_warning_when_they_cannot_be_read(
            int code, boolean warned) {
        server.expect()
                .get()
                .withPath("/apis/siaga.dev/v1alpha1/namespaces/shop/cityclusters")
                .andReturn(
                        code,
                        new StatusBuilder().withCode(code).withMessage("no").build())
                .once();

        assertEquals(
                warned,
                Sight.outdated(new Cluster("jakarta", client, "shop"), sight().policy(), NOON)
                        .isPresent());
    }

    private static Sight sight(CityCluster... cities) {
        FailoverPolicy policy = Serialization.unmarshal("""
                metadata: {name: orders, namespace: shop}
                spec: {cities: [jakarta, bandung]}
                status: {level: Normal, holder: jakarta, epoch: 3}
                """, FailoverPolicy.class);
        return new Sight("jakarta", NOON, Optional.empty(), policy, List.of(cities), List.of(), List.of());
    }

    private static CityCluster city(String name, int minutesAgo) {
        return Serialization.unmarshal(
                "metadata: {name: %s}\nstatus: {lastSeen: \"%s\"}"
                        .formatted(name, NOON.minus(Duration.ofMinutes(minutesAgo))),
                CityCluster.class);
    }
}
