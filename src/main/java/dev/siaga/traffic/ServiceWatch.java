package dev.siaga.traffic;

import dev.siaga.adapter.service.InstanceClient;
import dev.siaga.city.EstatePods;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.logging.Logger;

/**
 * Asks every instance of this city's services whether it works. It does so in every replica, for each of them tells the city's affairs to the
 * quorum; only the one that leads moves users by it.
 */
@Singleton
public class ServiceWatch {
    private static final Logger LOG = Logger.getLogger(ServiceWatch.class);
    private static final Duration TURN = Duration.ofMillis(250);

    private final EstateRegistry estates;
    private final EstatePods pods;
    private final InstanceClient client;
    private final Scheduler scheduler;

    private final Map<EstateKey, EstateWatch> watches = new ConcurrentHashMap<>();

    ServiceWatch(EstateRegistry estates, EstatePods pods, InstanceClient client, Scheduler scheduler) {
        this.estates = estates;
        this.pods = pods;
        this.client = client;
        this.scheduler = scheduler;
    }

    void start(@Observes StartupEvent started) {
        scheduler.every("service-watch", TURN, WorkQueue.Priority.URGENT, this::look);
    }

    /** What was last seen of an estate's services; empty before the first look. */
    Optional<EstateWatch> of(EstateKey estate) {
        return Optional.ofNullable(watches.get(estate));
    }

    private void look() {
        for (EstateState estate : estates.all()) {
            if (estate.plan().services().isEmpty() && !watches.containsKey(estate.key())) {
                continue;
            }
            try {
                watches.computeIfAbsent(estate.key(), k -> new EstateWatch(pods::of, client, scheduler.threads()))
                        .look(estate, Instant.now());
            } catch (RuntimeException e) {
                LOG.warnf("estate=%s services not seen: %s", estate.key(), e);
            }
        }
        watches.keySet().removeIf(key -> estates.find(key).isEmpty());
    }
}
