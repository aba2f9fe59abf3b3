package dev.siaga.app;

import dev.siaga.primacy.Takeover;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** Holds a rolling upgrade until this replica renews every permit that runs. */
@Readiness
class PermitsTakenOver implements HealthCheck {
    private final Takeover takeover;

    PermitsTakenOver(Takeover takeover) {
        this.takeover = takeover;
    }

    @Override
    public HealthCheckResponse call() {
        HealthCheckResponseBuilder check = HealthCheckResponse.named("permits").up();
        takeover.awaited()
                .ifPresent(estate -> check.down()
                        .withData(
                                "why",
                                "this replica doesn't renew the permit of %s yet: if that lasts, check its siaga.quorum settings, its certificates and its CPU"
                                        .formatted(estate)));
        return check.build();
    }
}
