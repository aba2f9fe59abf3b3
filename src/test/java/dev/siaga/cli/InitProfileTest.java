package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InitProfileTest {
    private static final String BUCKET = "etcd_network_peer_round_trip_time_seconds_bucket{To=\"%s\",le=\"%s\"} %d\n";

    @Test
    void the_fast_profile_is_chosen_unless_the_network_or_a_managed_control_plane_speaks_against_it() {
        assertTrue(chosen(Optional.empty(), Optional.empty()).isFast());
        assertTrue(chosen(Optional.empty(), Optional.of(Duration.ofMillis(205))).isFast());
        assertFalse(
                chosen(Optional.empty(), Optional.of(Duration.ofMillis(410))).isFast());

        var managed = chosen(Optional.of("EKS"), Optional.of(Duration.ofMillis(13)));
        assertFalse(managed.isFast());
        assertTrue(managed.why().contains("bandung is managed (EKS)"), managed.why());
    }

    @Test
    void a_cloud_is_known_by_its_version_or_its_address() {
        assertEquals(Optional.of("EKS"), InitProfile.provider("v1.31.2-eks-7f9249a", "api.example.org"));
        assertEquals(Optional.of("GKE"), InitProfile.provider("v1.31.1-gke.2105000", "10.0.0.1"));
        assertEquals(Optional.of("AKS"), InitProfile.provider("v1.31.1", "shop.hcp.southeastasia.azmk8s.io"));
        assertEquals(Optional.empty(), InitProfile.provider("v1.31.1+k3s1", "api.example.org"));
    }

    @Test
    void the_slowest_percent_of_round_trips_and_the_nearer_member_do_not_count() {
        String metrics = BUCKET.formatted("a1", "0.0128", 1000)
                + BUCKET.formatted("a1", "+Inf", 1000)
                + BUCKET.formatted("b2", "0.0128", 900)
                + BUCKET.formatted("b2", "0.0512", 995)
                + BUCKET.formatted("b2", "+Inf", 1000);

        assertEquals(Optional.of(Duration.ofMillis(52)), QuorumLatency.of(metrics));
        assertEquals(Optional.empty(), QuorumLatency.of(BUCKET.formatted("a1", "+Inf", 0)));
    }

    @Test
    void an_unknown_profile_is_refused() {
        var refusal = assertThrows(Problem.class, () -> InitProfile.named("turbo"));
        assertEquals("--profile must be fast or standard, or be left out", refusal.getMessage());
    }

    private static InitProfile chosen(Optional<String> provider, Optional<Duration> roundTrip) {
        return InitProfile.chosen(Map.of(
                "jakarta", new InitProfile.Surroundings(Optional.empty(), Optional.empty()),
                "bandung", new InitProfile.Surroundings(provider, roundTrip)));
    }
}
