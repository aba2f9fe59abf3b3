package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PatroniStoreTest {
    private static final Duration TTL = Duration.ofSeconds(30);
    private static final Instant RENEWED = Instant.parse("2026-11-20T10:00:00Z");

    @Test
    void aLockThatWasGivenBackIsFreeFromItsLastRenewalOn() {
        HasMetadata lock = lock(Map.of("renewTime", RENEWED.toString()));

        assertFalse(PatroniStore.free(lock, TTL, RENEWED));
        assertTrue(PatroniStore.free(lock, TTL, RENEWED.plusSeconds(1)));
    }

    @Test
    void aLockThatSomebodyHasIsFreeOnceItHasRunOut() {
        HasMetadata lock = lock(Map.of("renewTime", RENEWED.toString(), "leader", "db-0"));

        assertFalse(PatroniStore.free(lock, TTL, RENEWED.plus(TTL)));
        assertTrue(PatroniStore.free(lock, TTL, RENEWED.plus(TTL).plusSeconds(1)));
    }

    private static HasMetadata lock(Map<String, String> annotations) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .build();
    }
}
