package dev.siaga.primacy;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.fence.Permits;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Whether a replica that has just started can replace another one. An upgrade ends the old replica when the new one is
 * ready. If the new one can't reach the quorum, or is still too slow, all primaries of the city would stop then.
 */
@Singleton
public class Takeover {
    private final EstateRegistry estates;
    private final Permits permits;
    private volatile boolean done;

    Takeover(EstateRegistry estates, Permits permits) {
        this.estates = estates;
        this.permits = permits;
    }

    /**
     * An estate whose permit runs though this replica doesn't renew it. Once there was none, it isn't asked again: a
     * silent quorum must not take the status page away.
     */
    public Optional<EstateKey> awaited() {
        if (done) {
            return Optional.empty();
        }
        Optional<EstateKey> awaited = estates.all().stream()
                .filter(estate -> !estate.stopped() && !renewed(estate) && mayRun(estate) && runs(estate))
                .map(EstateState::key)
                .findFirst();
        if (awaited.isEmpty()) {
            done = true;
        }
        return awaited;
    }

    private static boolean renewed(EstateState estate) {
        return estate.permitSight().renewedWithin(estate.estate().timing().permit());
    }

    private static boolean mayRun(EstateState estate) {
        return !estate.permitSight().known() || estate.permit() instanceof Permit.Primary held && !held.closed();
    }

    /** Asked anew: who has no session at the quorum doesn't see what other replicas write. */
    private boolean runs(EstateState estate) {
        try {
            return permits.read(estate.key()).permit() instanceof Permit.Primary held
                    && !held.endedAt(estate.clock().now());
        } catch (KubernetesClientException e) {
            // All replicas have the same rights.
            return e.getCode() != HttpURLConnection.HTTP_FORBIDDEN;
        }
    }
}
