package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import io.quarkus.arc.All;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Has every watcher look at the own city of every estate again and again, in every replica, for each of them publishes the beacon. The estates take turns, so that hundreds
 * don't ask the API server at once. A look that hangs holds up only itself.
 */
@Singleton
public class CityWatch {
    private static final int AFTER_THE_ESTATES = 3000;

    private static final int TURNS = 30;

    private final EstateRegistry estates;
    private final Refusals refusals;
    private final List<Watcher> watchers;
    private final Duration every;
    private final Scheduler scheduler;
    private final Set<EstateKey> known = new HashSet<>();
    private int turn;

    CityWatch(
            EstateRegistry estates,
            Refusals refusals,
            @All List<Watcher> watchers,
            @ConfigProperty(name = "siaga.watch.every", defaultValue = "15S") Duration every,
            Scheduler scheduler) {
        this.estates = estates;
        this.refusals = refusals;
        this.watchers = watchers;
        this.every = every;
        this.scheduler = scheduler;
    }

    void start(@Observes @Priority(AFTER_THE_ESTATES) StartupEvent started) {
        scheduler.every("watch", every.dividedBy(TURNS), WorkQueue.Priority.URGENT, this::look);
    }

    private void look() {

        known.removeIf(key -> estates.find(key).isEmpty());
        turn = (turn + 1) % TURNS;
        for (EstateState estate : estates.all()) {
            if (known.add(estate.key()) || Math.floorMod(estate.key().hashCode(), TURNS) == turn) {
                look(estate);
            }
        }
    }

    private void look(EstateState estate) {
        estates.ownCluster(estate.key())
                .map(CityCluster::getSpec)
                .ifPresent(city -> watchers.forEach(watcher -> scheduler.submitIfIdle(
                        WorkQueue.Priority.BACKGROUND, watcher, estate.key(), () -> look(watcher, estate, city))));
    }

    private void look(Watcher watcher, EstateState estate, CityClusterSpec city) {
        EstateKey key = estate.key();
        refusals.guard(
                new Refusals.Whose("CityCluster", key.namespace(), estate.self().name()),
                watcher.getClass().getSimpleName(),
                () -> watcher.look(estate, city));
    }
}
