package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.ServiceSLO;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SloGateTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @Test
    void what_was_allowed_for_an_earlier_manifest_allows_nothing() {
        assertEquals(Optional.empty(), SloGate.held(allowedAtFirst(1), NOON));
        assertEquals(
                Optional.of("api holds releases: it was not evaluated yet"), SloGate.held(allowedAtFirst(2), NOON));
    }

    @Test
    void what_was_allowed_long_ago_allows_nothing() {
        assertEquals(Optional.empty(), SloGate.held(allowedAtFirst(1), NOON.plusSeconds(180)));
        assertEquals(
                Optional.of(
                        "api holds releases: no operator has evaluated it since 2026-11-20T12:00:00Z: see kubectl siaga doctor"),
                SloGate.held(allowedAtFirst(1), NOON.plusSeconds(181)));
    }

    private static ServiceSLO allowedAtFirst(int generation) {
        return Serialization.unmarshal("""
                metadata: {name: api, generation: %d}
                spec: {evaluateEvery: 30s}
                status:
                  lastEvaluation: "2026-11-20T12:00:00Z"
                  conditions: [{type: ReleaseAllowed, status: "True", observedGeneration: 1}]
                """.formatted(generation), ServiceSLO.class);
    }
}
