package dev.siaga.pooler;

import dev.siaga.adapter.postgres.PostgresProbe;
import dev.siaga.api.v1alpha1.CityPooler;
import dev.siaga.estate.EstateState;
import dev.siaga.quorum.PauseSignals;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.switchover.PoolerPause;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Reason;
import dev.siaga.rules.words.City;
import dev.siaga.traffic.TrafficSlices;
import dev.siaga.traffic.WriterRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/** The poolers of one estate in this city. One thread at a time takes its steps, and no step waits for a pooler. */
final class CityPoolers {
    private static final Logger LOG = Logger.getLogger(CityPoolers.class);

    private static final Duration POLL_EVERY = Duration.ofSeconds(15);

    /** For a pooler that may still be paused, or has to give up its connections. */
    private static final Duration RETRY_EVERY = Duration.ofSeconds(1);

    private final EstateState estate;
    private final PoolerPods finder;
    private final PauseSignals signals;
    private final TrafficSlices traffic;
    private final WriterCheck writers;
    private final Reconnects reconnects = new Reconnects();
    private final RouteAge routeAge = new RouteAge();
    private final Map<PoolerPods.Target, PoolerPod> pods = new LinkedHashMap<>();

    private Instant polledAt = Instant.EPOCH;
    private Instant retriedAt = Instant.EPOCH;

    /** Each of these names a switchover by the time of its start. */
    private Instant preparedFor = Instant.EPOCH;

    private Instant pausedFor = Instant.EPOCH;
    private volatile Instant drainedFor = Instant.EPOCH;

    private volatile Optional<Instant> pausedSince = Optional.empty();
    private boolean hadThePrimary;

    CityPoolers(
            EstateState estate, PoolerPods finder, PauseSignals signals, TrafficSlices traffic, PostgresProbe probe) {
        this.estate = estate;
        this.finder = finder;
        this.signals = signals;
        this.traffic = traffic;
        this.writers = new WriterCheck(estate, probe);
    }

    boolean paused() {
        return pausedSince.isPresent();
    }

    /** Whether no pooler that answers has a transaction any more, or its time is up. */
    boolean drained(EpochRecord.Handover move) {
        return drainedFor.equals(move.at());
    }

    /** Answers whether the next step must follow at once, because a switchover is under way. */
    boolean step(List<CityPooler> named) {
        Instant now = estate.clock().now();
        Quorum quorum = estate.quorum().quorum(estate.estate().timing());
        WriterRoute route = traffic.route(estate);
        routeAge.saw(route, now);
        if (!paused()) {
            report(named, update(named));
        }
        Optional<EpochRecord.Handover> move = PoolerPause.underWay(quorum, now).filter(_ -> !estate.stopped());
        if (move.isPresent()) {
            pauseIfAsked(move.get(), now);
            return true;
        }
        boolean mayBePaused = paused() || pods.values().stream().anyMatch(PoolerPod::mayBePaused);
        if (mayBePaused
                && !estate.stopped()
                && PoolerPause.lasts(quorum, now, () -> routeAge.onAllNodes(now) && writers.writable(quorum, route))) {
            return paused();
        }
        if (paused()) {
            resume(route, now);
        } else {
            follow(route, now);
        }
        return false;
    }

    private void pauseIfAsked(EpochRecord.Handover move, Instant now) {
        if (!preparedFor.equals(move.at())) {
            preparedFor = move.at();
            writers.reset();
            idle().forEach(PoolerPod::poll); // to know which of them are worth waiting for
        }
        City holder = estate.reading().epoch().map(EpochRecord::city).orElse(estate.self());
        if (!pausedFor.equals(move.at()) && signals.sentBy(estate, holder, move)) {
            pausedFor = move.at();
            hadThePrimary = holder.equals(estate.self());
            pausedSince = pausedSince.or(() -> Optional.of(now));
            pods.values().forEach(PoolerPod::pause);
        }
        if (pausedFor.equals(move.at())
                && !drained(move)
                && pods.values().stream().filter(PoolerPod::answers).allMatch(PoolerPod::idle)
                && (holder.equals(estate.self()) || signals.send(estate, move))) {
            drainedFor = move.at();
        }
    }

    private void resume(WriterRoute route, Instant now) {
        pods.values().forEach(PoolerPod::resume);
        reconnects.resumed(route, hadThePrimary, now);
        LOG.infof(
                "estate=%s resuming the poolers after %d ms",
                estate.key(), Duration.between(pausedSince.orElseThrow(), now).toMillis());
        pausedSince = Optional.empty();
    }

    /** An estate that Siaga doesn't manage is only polled. */
    private void follow(WriterRoute route, Instant now) {
        if (!(estate.permit() instanceof Permit.Absent)) {
            switch (reconnects.next(route, now)) {
                case DROP -> pods.values().forEach(PoolerPod::drop);
                case RECONNECT -> pods.values().forEach(PoolerPod::reconnect);
                case NONE -> retry(now);
            }
        }
        if (isDue(polledAt, POLL_EVERY, now)) {
            polledAt = now;
            idle().forEach(PoolerPod::poll);
        }
    }

    private void retry(Instant now) {
        if (isDue(retriedAt, RETRY_EVERY, now)) {
            retriedAt = now;
            idle().filter(PoolerPod::mayBePaused).forEach(PoolerPod::resume);
            idle().filter(PoolerPod::dropDue).forEach(PoolerPod::retryDrop);
            idle().filter(PoolerPod::reconnectDue).forEach(PoolerPod::reconnect);
        }
    }

    private static boolean isDue(Instant last, Duration every, Instant now) {
        return Duration.between(last, now).abs().compareTo(every) >= 0;
    }

    private Stream<PoolerPod> idle() {
        return pods.values().stream().filter(PoolerPod::idle);
    }

    /** Answers what is wrong with the entries themselves. */
    private Stream<Finding> update(List<CityPooler> named) {
        Set<PoolerPods.Target> targets = new LinkedHashSet<>();
        List<Finding> faults = new ArrayList<>();
        for (CityPooler pooler : named) {
            Optional<List<PoolerPods.Target>> found = finder.find(estate.key(), pooler);
            found.ifPresentOrElse(targets::addAll, () -> faults.add(Finding.notMeasured("the Pods aren't listed yet")));
            if (found.filter(List::isEmpty).isPresent()) {
                faults.add(new Finding(
                        Reason.NOT_AVAILABLE,
                        "no running Pod has the labels %s: correct spec.poolers, or start PgBouncer"
                                .formatted(new TreeMap<>(pooler.matchLabels()))));
            }
        }
        pods.keySet().retainAll(targets);
        targets.forEach(target -> pods.computeIfAbsent(target, this::open));
        return faults.stream();
    }

    private PoolerPod open(PoolerPods.Target target) {
        PoolerPod pod = finder.open(estate, target);
        pod.poll();
        return pod;
    }

    private void report(List<CityPooler> named, Stream<Finding> ofEntries) {
        Stream<Finding> ofPods = pods.values().stream()
                .map(pod -> pod.found().orElseGet(() -> Finding.notMeasured("a pooler hasn't been polled yet")));
        var good = new Finding(Reason.AVAILABLE, "Siaga can pause each pooler of this city");
        estate.health()
                .poolers(Optional.of(Stream.concat(ofEntries, ofPods).reduce(good, Finding::orWorse))
                        .filter(_ -> !named.isEmpty()));
    }
}
