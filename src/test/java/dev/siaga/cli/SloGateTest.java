package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.ServiceSLO;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SloGateTest {
    @Test
    void what_was_allowed_for_an_earlier_manifest_allows_nothing() {
        assertEquals(Optional.empty(), SloGate.held(allowedAtFirst(1)));
        assertEquals(Optional.of("api holds releases: it was not evaluated yet"), SloGate.held(allowedAtFirst(2)));
    }

    private static ServiceSLO allowedAtFirst(int generation) {
        return Serialization.unmarshal("""
                metadata: {name: api, generation: %d}
                status: {conditions: [{type: ReleaseAllowed, status: "True", observedGeneration: 1}]}
                """.formatted(generation), ServiceSLO.class);
    }
}
