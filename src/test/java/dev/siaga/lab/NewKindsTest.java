package dev.siaga.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NewKindsTest {
    private final AtomicInteger writes = new AtomicInteger();

    @Test
    void a_write_to_an_api_server_that_has_just_started_is_made_again() {
        NewKinds.onceKnown(() -> refuseOnce("failed to configure policy: failed to find resource referenced by"
                + " paramKind: 'siaga.dev/v1alpha1, Kind=FailoverPolicy'"));

        assertEquals(2, writes.get());
    }

    @Test
    void a_wrong_manifest_fails_at_once() {
        assertThrows(
                IllegalStateException.class,
                () -> NewKinds.onceKnown(() -> refuseOnce("denied request: spec.nearest names the city itself")));

        assertEquals(1, writes.get());
    }

    private void refuseOnce(String why) {
        if (writes.incrementAndGet() == 1) {
            throw new IllegalStateException("ValidatingAdmissionPolicy 'siaga-cities' " + why);
        }
    }
}
