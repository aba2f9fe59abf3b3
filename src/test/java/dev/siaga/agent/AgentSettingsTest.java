package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentSettingsTest {
    private static final Map<String, String> POD = Map.of(
            "CLUSTER_NAME",
            "db",
            "POD_NAME",
            "db-1",
            "POD_UID",
            "uid",
            "KUBERNETES_SERVICE_HOST",
            "fd00::1",
            "KUBERNETES_SERVICE_PORT",
            "443");

    @Test
    void it_reads_its_pod_and_its_timeout() {
        AgentSettings settings = AgentSettings.of(List.of("--retry-timeout=7s"), POD);

        assertEquals(URI.create("https://[fd00::1]:443"), settings.apiServer());
        assertEquals(Duration.ofSeconds(7), retryTimeout(settings));
        assertEquals(Duration.ofSeconds(5), retryTimeout(AgentSettings.of(List.of(), POD)));
    }

    private static Duration retryTimeout(AgentSettings settings) {
        return ((AgentSettings.CloudNativePg) settings.engine()).retryTimeout();
    }

    @Test
    void it_reads_where_patroni_keeps_its_lock() {
        assertEquals(
                new AgentSettings.Patroni(false, "version"),
                AgentSettings.of(List.of("--patroni-lock=configmaps", "--scope-label=version"), POD)
                        .engine());
    }

    @ParameterizedTest
    @CsvSource({
        "--retry-timeout=2s, must be at least 3s",
        "--retry-timeout=soon, --retry-timeout",
        "--patroni-lock=leases, endpoints or configmaps",
        "--scope-label=version, needs --patroni-lock",
        "--fast, it takes only --retry-timeout"
    })
    void a_bad_argument_is_named(String argument, String message) {
        var refusal = assertThrows(IllegalArgumentException.class, () -> AgentSettings.of(List.of(argument), POD));

        assertTrue(refusal.getMessage().contains(message), refusal.getMessage());
    }

    @Test
    void outside_a_pod_it_names_the_missing_variable() {
        var refusal = assertThrows(IllegalArgumentException.class, () -> AgentSettings.of(List.of(), Map.of()));

        assertTrue(refusal.getMessage().contains("KUBERNETES_SERVICE_HOST"));
    }
}
