package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.operator.Chores;
import dev.siaga.operator.Loops;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Turnstile;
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
    /** For an estate that waits until others are taken up. */
    private static final int TURNS_IN_LINE = 3 * TURNS;
    /** How many estates that are new have their first look in one turn, without waiting for their own. */
    private static final int NEW_AT_ONCE = 4;

    private record Task(EstateKey estate, Watcher watcher) {}

    private final EstateRegistry estates;
    private final Refusals refusals;
    private final List<Watcher> watchers;
    private final Duration every;
    private final Loops loops;
    private final Chores<Task> looking = new Chores<>(Turnstile.brisk());
    private final Set<EstateKey> known = new HashSet<>();
    private int turn;

    CityWatch(
            EstateRegistry estates,
            Refusals refusals,
            @All List<Watcher> watchers,
            @ConfigProperty(name = "siaga.watch.every", defaultValue = "15S") Duration every,
            Loops loops) {
        this.estates = estates;
        this.refusals = refusals;
        this.watchers = watchers;
        this.every = every;
        this.loops = loops;
    }

    void start(@Observes @Priority(AFTER_THE_ESTATES) StartupEvent started) {
        loops.start("watch", every.dividedBy(TURNS), this::look);
    }

    private void look() {

        known.removeIf(key -> estates.find(key).isEmpty());
        turn = (turn + 1) % TURNS_IN_LINE;
        int beginning = 0;
        for (EstateRuntime estate : estates.all()) {
            boolean due = known.contains(estate.key())
                    ? Math.floorMod(
                                    estate.key().hashCode() - turn,
                                    estate.looks().inLine() ? TURNS_IN_LINE : TURNS)
                            == 0
                    : beginning++ < NEW_AT_ONCE;
            if (due) {
                known.add(estate.key());
                look(estate);
            }
        }
    }

    private void look(EstateRuntime estate) {
        estates.ownCluster(estate.key())
                .map(CityCluster::getSpec)
                .ifPresent(city -> watchers.forEach(
                        watcher -> looking.begin(new Task(estate.key(), watcher), () -> look(watcher, estate, city))));
    }

    private void look(Watcher watcher, EstateRuntime estate, CityClusterSpec city) {
        EstateKey key = estate.key();
        refusals.guard(
                new Refusals.Whose("CityCluster", key.namespace(), estate.self().name()),
                watcher.getClass().getSimpleName(),
                () -> watcher.look(estate, city));
    }
}
