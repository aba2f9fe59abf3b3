package dev.siaga.app;

import static dev.siaga.app.SampleEstate.soon;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.fence.Permits;
import dev.siaga.rules.failover.model.Permit;
import java.time.Duration;

/** Jakarta's permit and binding. No Patroni runs, so the test writes the permit. */
record SampleFence(SampleEstate sample) {
    /** Applies the estate, and returns when the operator has bound it. */
    void setUp() {
        sample.apply("orders", "jakarta", "bandung", "surabaya");
        sample.awaitValid("orders");
        permit();
        soon().until(this::binds);
    }

    void permit() {
        var permits = new Permits(sample.admin());
        var standby = new Permit.Standby(1);
        assertTrue(
                permits.replace(sample.key(), "jakarta", permits.read(sample.key()), standby, Duration.ofSeconds(6)));
    }

    boolean permits() {
        return new Permits(sample.admin()).stored(sample.key()) != null;
    }

    boolean binds() {
        var bindings = sample.admin().admissionRegistration().v1().validatingAdmissionPolicyBindings();
        return bindings.withName(sample.key().bindingName()).get() != null;
    }

    /** Returns when the policy is gone. Nothing of the fence may be left then. */
    void awaitLetGo() {
        soon().until(() -> sample.policy("orders").get() == null);
        assertFalse(binds(), "the binding is left");
        assertFalse(permits(), "the permit is left");
    }
}
