package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import jakarta.inject.Singleton;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Learns whether the API server lets Siaga write this city's permit. A refusal would show only with the city's promotion, after it has won; so the
 * permit is written for trial as it is, and a city that may not write it is no candidate. No answer says nothing.
 */
@Singleton
class PermitWatcher implements Watcher {
    /** What has just been written needs no trial. */
    private static final Duration LATELY = Duration.ofSeconds(10);

    private static final int UNPROCESSABLE = 422;
    /** Any other may come of the trial itself. */
    private static final Set<Integer> REFUSALS = Set.of(HttpURLConnection.HTTP_FORBIDDEN, UNPROCESSABLE);

    private final KubernetesClient client;

    PermitWatcher(KubernetesClient client) {
        this.client = client;
    }

    @Override
    public void look(EstateState estate, CityClusterSpec city) {
        if (renewedLately(estate)) {
            estate.health().permitted(Optional.empty());
            return;
        }
        EstateKey key = estate.key();
        Resource<Lease> permit = client.leases().inNamespace(key.namespace()).withName(key.permitName());
        try {
            Lease found = permit.get();
            if (found == null) {
                client.resource(first(key)).dryRun(true).create();
            } else {
                client.resource(found).dryRun(true).update();
            }
            estate.health().permitted(Optional.empty());
        } catch (KubernetesClientException e) {
            if (REFUSALS.contains(e.getCode())) {
                estate.health()
                        .permitted(Optional.of(
                                "the API server refuses this city's permit, the Lease %s; let Siaga write it: %s"
                                        .formatted(key.permitName(), Refusal.words(e))));
            }
        }
    }

    private static boolean renewedLately(EstateState estate) {
        return estate.permit() instanceof Permit.Primary permit
                && permit.renewedAt(estate.estate().timing())
                        .plus(LATELY)
                        .isAfter(estate.clock().now());
    }

    private static Lease first(EstateKey estate) {
        return new LeaseBuilder()
                .withNewMetadata()
                .withName(estate.permitName())
                .withNamespace(estate.namespace())
                .endMetadata()
                .build();
    }
}
