package dev.siaga.app;

import dev.siaga.operator.Lead;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.microprofile.health.Liveness;
import org.jboss.logging.Logger;

/**
 * Ends this replica if its Kubernetes was restored from a snapshot. Its watches would go on without an error, and show
 * no change until the resource versions have caught up: no new Pod, and no pause of a policy.
 */
@Singleton
class RestoredCluster {
    private static final Logger LOG = Logger.getLogger(RestoredCluster.class);
    private static final Duration EVERY = Duration.ofSeconds(5);

    private final LeadKept kept;
    private long last;

    RestoredCluster(@Liveness LeadKept kept) {
        this.kept = kept;
    }

    void start(@Observes StartupEvent started, Scheduler scheduler, Lead lead) {
        scheduler.every("restored-cluster", EVERY, WorkQueue.Priority.FAILOVER, () -> {
            if (wentBack()) {
                LOG.warn("this city's Kubernetes was restored from a snapshot: ending, to read everything again");
                LeaderElection.lose(lead, kept);
            }
        });
    }

    /** By the leader's Lease, which is written every few seconds. */
    boolean wentBack() {
        long before = last;
        version().ifPresent(now -> last = now);
        return last < before;
    }

    /** Before Kubernetes 1.35, an API server doesn't have to use numbers. */
    private Optional<Long> version() {
        try {
            return kept.lease().map(lease -> Long.valueOf(lease.getMetadata().getResourceVersion()));
        } catch (KubernetesClientException | NumberFormatException _) {
            return Optional.empty();
        }
    }
}
