package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SightTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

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

    private static Sight sight(CityCluster... cities) {
        FailoverPolicy policy = Serialization.unmarshal("""
                metadata: {name: orders, namespace: shop}
                spec: {cities: [jakarta, bandung]}
                status: {level: Normal, holder: jakarta, epoch: 3}
                """, FailoverPolicy.class);
        return new Sight("jakarta", Optional.empty(), policy, List.of(cities), List.of(), List.of());
    }

    private static CityCluster city(String name, int minutesAgo) {
        return Serialization.unmarshal(
                "metadata: {name: %s}\nstatus: {lastSeen: \"%s\"}"
                        .formatted(name, NOON.minus(Duration.ofMinutes(minutesAgo))),
                CityCluster.class);
    }
}
