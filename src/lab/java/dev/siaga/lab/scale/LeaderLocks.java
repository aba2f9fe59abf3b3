package dev.siaga.lab.scale;

import dev.siaga.lab.Progress;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Patroni renews its lock in each loop. By that Siaga knows when a city certainly receives nothing any more. */
final class LeaderLocks implements AutoCloseable {
    /** Patroni waits so long after a change of its configuration. */
    private static final Duration RELOAD = Duration.ofSeconds(1);

    private static final Duration LOOP = Duration.ofMillis(20);
    private static final int AT_ONCE = 8;

    private final KubernetesClient client;
    private final Progress progress;
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(AT_ONCE);
    private final Map<ScaleEstate, Long> reloadedAt = new ConcurrentHashMap<>();

    LeaderLocks(KubernetesClient client, Progress progress) {
        this.client = client;
        this.progress = progress;
    }

    /** A request wakes Patroni. Loops that nobody has asked for aren't imitated. */
    void loop(ScaleEstate estate, ImitatedCluster.Change change) {
        long now = System.nanoTime();
        if (change == ImitatedCluster.Change.MADE) {
            reloadedAt.put(estate, now + RELOAD.toNanos());
        }
        long wait = Math.max(LOOP.toNanos(), reloadedAt.getOrDefault(estate, now) - now);
        Future<?> _ = clock.schedule(() -> renew(estate), wait, TimeUnit.NANOSECONDS);
    }

    /** How many clusters were told to receive nothing. */
    int silenced() {
        return reloadedAt.size();
    }

    void renew(ScaleEstate estate) {
        var lock = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(estate.namespace())
                .withName("orders-db-leader")
                .withLabels(Map.of("application", "patroni", "cluster-name", "orders-db"))
                .withAnnotations(Map.of(
                        "leader", "orders-db-0", "renewTime", Instant.now().toString()))
                .endMetadata()
                .build();
        try {
            client.resource(lock).serverSideApply();
        } catch (KubernetesClientException e) {
            progress.say("the lock of %s: %s".formatted(estate.namespace(), e.getMessage()));
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
    }
}
