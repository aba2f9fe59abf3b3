package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.cloudnativepg.CloudNativePgTraits;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CloudNativePgMappingTest {

    @Test
    void the_fence_grace_follows_the_agents_timeout() {
        var mapped = (EstateMapping.Mapped.Usable) map("db", "db", "db");

        assertEquals(CloudNativePgTraits.TRAITS, mapped.estate().engine());
        assertEquals("db", mapped.local().scope());
        assertEquals(
                Duration.ofSeconds(8),
                mapped.estate()
                        .timing()
                        .demotionGrace(
                                new Observation.Observed(Instant.EPOCH, List.of(), Optional.empty(), Duration.ZERO)),
                "5 s of timeout, 1 s for admission, 2 s to stop");
    }

    @Test
    void a_synchronous_city_keeps_primacy_while_cloudnativepg_restarts_its_primary() {
        var policy = GivenEstate.policy("3m", List.of("jakarta", "bandung", "surabaya"), "Synchronous", "Wait");

        var mapped = (EstateMapping.Mapped.Usable) map(policy, "a", "b", "c");

        assertEquals(Duration.ofSeconds(15), mapped.estate().databaseDownAfter(0));
    }

    @Test
    void all_cities_must_have_one_engine() {
        assertTrue(GivenEstate.problem(map("db", "db"))
                .orElseThrow()
                .contains("all cities of an estate must run the same"));
    }

    @Test
    void the_policy_must_not_have_the_name_of_a_cluster() {
        assertTrue(
                GivenEstate.problem(map("db", "orders", "db")).orElseThrow().contains("give the policy another name"));
    }

    private static EstateMapping.Mapped map(String... clusters) {
        return map(GivenEstate.policy(), clusters);
    }

    /** Cities for which no Cluster is named keep Patroni. */
    private static EstateMapping.Mapped map(FailoverPolicy policy, String... clusters) {
        List<CityCluster> cities = GivenEstate.cities();
        for (int at = 0; at < clusters.length; at++) {
            CityCluster city = cities.get(at);
            city.setSpec(new CityClusterSpec(
                    null,
                    new CityClusterSpec.CloudNativePg(clusters[at]),
                    city.getSpec().streaming(),
                    List.of(),
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null));
        }
        return EstateMapping.map(policy, cities, GivenEstate.JAKARTA);
    }
}
