package dev.siaga.pooler;

import dev.siaga.adapter.postgres.PostgresProbe;
import dev.siaga.api.v1alpha1.CityPooler;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.operator.Lead;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import dev.siaga.quorum.PauseSignals;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.switchover.PoolerPause;
import dev.siaga.rules.words.City;
import dev.siaga.traffic.TrafficSlices;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Runs the {@link CityPoolers} of each estate in the leading replica, and asks all cities for the pause of a switchover. */
@Singleton
class Poolers implements SwitchoverPause {
    private static final Logger LOG = Logger.getLogger(Poolers.class);

    private static final int AFTER_THE_ESTATES = 3000;
    private static final Duration TICK = Duration.ofMillis(250);

    /** While clients wait, or are about to. */
    private static final Duration HURRIED = Duration.ofMillis(50);

    private static final class Memory {
        private final AtomicBoolean working = new AtomicBoolean();
        private volatile Optional<CityPoolers> poolers = Optional.empty();
        private volatile Instant askedFor = Instant.EPOCH;
    }

    private final EstateRegistry estates;
    private final Function<EstateState, CityPoolers> ofEstate;
    private final PauseSignals signals;
    private final QuorumReader reader;
    private final Lead lead;
    private final Scheduler scheduler;
    private final Refusals refusals;
    private final PerEstate<Memory> memory = new PerEstate<>(_ -> new Memory());

    Poolers(
            EstateRegistry estates,
            PoolerPods finder,
            PauseSignals signals,
            TrafficSlices traffic,
            PostgresProbe probe,
            QuorumReader reader,
            Lead lead,
            Scheduler scheduler,
            Refusals refusals) {
        this.estates = estates;
        this.ofEstate = estate -> new CityPoolers(estate, finder, signals, traffic, probe);
        this.signals = signals;
        this.reader = reader;
        this.lead = lead;
        this.scheduler = scheduler;
        this.refusals = refusals;
    }

    void start(@Observes @Priority(AFTER_THE_ESTATES) StartupEvent started) {
        scheduler.every(
                "poolers", TICK, WorkQueue.Priority.URGENT, () -> estates.all().forEach(this::wake));
    }

    @Override
    public void begin(EstateState estate, EpochRecord.Handover move) {
        Set<City> awaited = estate.estate().cities().stream()
                .filter(city -> !named(estate, city).isEmpty()
                        && estate.reading().beacons().containsKey(city))
                .collect(Collectors.toCollection(HashSet::new));
        if (awaited.isEmpty() || memory.of(estate).askedFor.equals(move.at())) {
            return;
        }
        memory.of(estate).askedFor = move.at();
        long end = estate.clock().nanoTime() + PoolerPause.ALL_CITIES.toNanos();
        boolean asked = signals.send(estate, move);
        wake(estate);
        while (asked
                && !awaited.isEmpty()
                && estate.clock().nanoTime() - end < 0
                && estate.clock().sleep(HURRIED)) {
            awaited.removeIf(city -> hasPaused(estate, city, move));
        }
        if (!awaited.isEmpty()) {
            LOG.warnf(
                    "estate=%s the switchover goes on, although the poolers of %s aren't known to be paused",
                    estate.key(), awaited);
        }
    }

    private boolean hasPaused(EstateState estate, City city, EpochRecord.Handover move) {
        return city.equals(estate.self())
                ? memory.of(estate).poolers.filter(own -> own.drained(move)).isPresent()
                : signals.sentBy(estate, city, move);
    }

    private void wake(EstateState estate) {
        Memory known = memory.of(estate);
        if (lead.held()
                && (known.poolers.isPresent() || !named(estate, estate.self()).isEmpty())
                && known.working.compareAndSet(false, true)) {
            scheduler.threads().execute(() -> {
                try {
                    refusals.guard(estate.key().whose(), "the poolers", () -> work(estate, known));
                } finally {
                    known.working.set(false);
                }
            });
        }
    }

    /** During a switchover this thread stays. So it also ends the pause of an estate that is deleted meanwhile. */
    private void work(EstateState estate, Memory known) {
        CityPoolers poolers = known.poolers.orElseGet(() -> ofEstate.apply(estate));
        known.poolers = Optional.of(poolers);
        while (lead.held()
                && poolers.step(named(estate, estate.self()))
                && estate.clock().sleep(HURRIED)) {
            if (poolers.paused()) {
                reader.refresh(estate);
            }
        }
    }

    private List<CityPooler> named(EstateView estate, City city) {
        return estates.cluster(estate.key(), city)
                .map(cluster -> cluster.getSpec().poolers())
                .orElse(List.of());
    }
}
