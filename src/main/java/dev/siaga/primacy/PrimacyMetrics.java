package dev.siaga.primacy;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.CityState;
import dev.siaga.rules.failover.eligibility.CandidateRanking;
import dev.siaga.rules.failover.fencing.BrokenFence;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.words.City;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/** What the leading replica measures of each estate. Labels are bounded by the number of estates and cities. */
@Singleton
class PrimacyMetrics {
    /** All gauges of all estates are told at once. */
    private static final long TELL_EVERY = Duration.ofSeconds(1).toNanos();

    /** {@code lookedAt}: when the city's own Patroni cluster was last seen, or the estate first met without a sight of it. */
    private record Row(EstateView estate, Snapshot seen, Instant lookedAt) {}

    private record Told(Tags tags, Number number) {}

    private final MeterRegistry registry;
    private final Map<EstateKey, Row> latest = new ConcurrentHashMap<>();
    private final Map<EstateKey, Long> countedMoves = new ConcurrentHashMap<>();
    private final Map<EstateKey, Long> timedMoves = new ConcurrentHashMap<>();
    private final AtomicLong toldAt = new AtomicLong(System.nanoTime() - TELL_EVERY);
    private final Gauges holder;
    private final Gauges epoch;
    private final Gauges permit;
    private final Gauges quorum;
    private final Gauges refusing;
    private final Gauges level;
    private final Gauges lag;
    private final Gauges evidence;
    private final Gauges fence;
    private final Gauges unconfirmed;
    private final Gauges witness;
    private final Gauges candidates;
    private final LossMetrics losses;
    private final CommitMetrics commits;

    PrimacyMetrics(MeterRegistry registry) {
        this.registry = registry;
        holder = gauge("siaga.primacy.holder", "1 for the city that has the primary role, 0 for the others");
        epoch = gauge("siaga.epoch", "The highest epoch this city has seen");
        permit = gauge(
                "siaga.permit.remaining.seconds",
                "Until this city's permit to accept writes expires; 0 when it has none");
        quorum = gauge("siaga.quorum.reachable", "1 while a majority of the quorum answers and takes writes");
        refusing = gauge("siaga.quorum.refusing", "1 while the quorum answers and doesn't take what this city writes");
        level = gauge("siaga.level", "Readiness: 0 Normal, 3 Siaga 3, 2 Siaga 2, 1 Siaga 1");
        lag = gauge(
                "siaga.replication.lag.bytes",
                "Replication lag of a city in bytes, from the last known position of the primary");
        evidence = gauge("siaga.evidence.age.seconds", "How long ago this city's own Patroni cluster was last seen");
        fence = gauge("siaga.fence.sound", "1 while this city's fence can be relied on");
        unconfirmed = gauge(
                "siaga.fence.unconfirmed",
                "1 while a failover waits until a human confirms that the old primary has stopped");
        candidates = gauge("siaga.candidates", "Cities that could take over now without losing more than the RPO");
        witness = gauge("siaga.witness.reachable", "1 while the witness answers this city; absent without a witness");
        losses = new LossMetrics(registry);
        commits = new CommitMetrics(registry);
    }

    void update(EstateView estate, Snapshot seen) {
        untilItEnds(estate, () -> measure(estate, seen));
        tellInTurn();
    }

    private void untilItEnds(EstateView estate, Runnable write) {
        estate.memory().untilTheEnd(this, write, () -> forget(estate.key()));
    }

    private void measure(EstateView estate, Snapshot seen) {
        if (!latest.containsKey(estate.key())) {
            expectMoves(estate.key());
        }
        latest.compute(estate.key(), (_, before) -> new Row(estate, seen, lookedAt(before, seen)));
        countMoves(estate);
        losses.see(estate);
        commits.see(estate, seen);
    }

    /** Takes over how an estate is now, if it was told of before. */
    void see(EstateView estate, Snapshot seen) {
        latest.computeIfPresent(estate.key(), (_, before) -> new Row(estate, seen, lookedAt(before, seen)));
        tellInTurn();
    }

    private void tellInTurn() {
        long last = toldAt.get();
        long now = System.nanoTime();
        if (now - last >= TELL_EVERY && toldAt.compareAndSet(last, now)) {
            tell();
        }
    }

    /** One at a time: rows that were made before the last estate was forgotten would stay for ever. */
    private synchronized void tell() {
        rows(epoch, r -> own(r, r.seen.highestEpoch()));
        rows(permit, r -> own(r, remaining(r.seen)));
        rows(quorum, r -> own(r, r.seen.quorum() instanceof Quorum.Reachable ? 1 : 0));
        rows(refusing, r -> own(r, refuses(r.seen) ? 1 : 0));
        rows(level, r -> own(r, r.estate.level(r.seen).level().number()));
        rows(holder, r -> r.seen.estate().cities().stream().map(city -> row(r, city, holds(r.seen, city) ? 1 : 0)));
        rows(lag, PrimacyMetrics::lags);
        rows(evidence, r -> own(r, age(r)));
        rows(
                fence,
                r -> own(
                        r,
                        r.seen.ineligibleReason().isEmpty()
                                        && r.estate().unfenced().isEmpty()
                                ? 1
                                : 0));
        rows(unconfirmed, r -> own(r, awaitsConfirmation(r.seen) ? 1 : 0));
        rows(candidates, PrimacyMetrics::successors);
        rows(witness, r -> r.estate.health().witnessAnswers().stream().flatMap(answers -> own(r, answers ? 1 : 0)));
        losses.tell();
        commits.tell();
    }

    /** Counts a decision that differs from the one before: an estate whose decisions flap is one that something keeps from settling. */
    void decided(EstateView estate, Reason reason) {
        Tags tags = tags(estate.key()).and("reason", reason.word());
        untilItEnds(estate, () -> registry.counter("siaga.decisions", tags).increment());
    }

    void forget(EstateKey estate) {
        latest.remove(estate);
        countedMoves.remove(estate);
        timedMoves.remove(estate);
        losses.forget(estate);
        commits.forget(estate);
        tell(); // the last estate has none after it that would
        Stream.of("siaga.decisions", "siaga.failover", "siaga.failover.duration")
                .flatMap(name -> registry.find(name).tags(tags(estate)).meters().stream())
                .forEach(registry::remove);
    }

    /** A move is counted by the city that became primary, when its primary is first seen. Its outage may end later. */
    private void countMoves(EstateView estate) {
        Tags tags = tags(estate.key());
        for (PrimaryChange move : estate.reading().moves().reversed()) {
            boolean own = estate.self().equals(move.to()) && move.from().isPresent();
            if (move.promotedAt().isPresent() && isNew(countedMoves, estate, move) && own) {
                registry.counter("siaga.failover", tags.and("reason", move.reason()))
                        .increment();
            }
            if (move.completedAt().isPresent() && isNew(timedMoves, estate, move) && own) {
                move.took().ifPresent(registry.timer("siaga.failover.duration", tags)::record);
            }
        }
    }

    private static boolean isNew(Map<EstateKey, Long> last, EstateView estate, PrimaryChange move) {
        boolean fresh = move.epoch() > last.getOrDefault(estate.key(), 0L);
        last.merge(estate.key(), move.epoch(), Math::max);
        return fresh;
    }

    /** A counter that is born at 1 never rises for Prometheus: the first failover would show in no dashboard. */
    private void expectMoves(EstateKey estate) {
        Stream.of(Reason.HOLDER_LOST, Reason.SWITCHED_OVER)
                .forEach(reason ->
                        registry.counter("siaga.failover", tags(estate).and("reason", reason.word())));
        registry.timer("siaga.failover.duration", tags(estate));
    }

    private static Stream<Told> lags(Row r) {
        if (!(r.seen.quorum() instanceof Quorum.Reachable q) || q.epoch().isEmpty()) {
            return Stream.empty();
        }
        return q.heartbeats().values().stream()
                .filter(Heartbeat::showsLog)
                .map(b -> row(r, b.city(), q.epoch().get().position().aheadOf(b.replayed())));
    }

    /** Without a quorum nobody knows who could. */
    private static Stream<Told> successors(Row r) {
        if (!(r.seen.quorum() instanceof Quorum.Reachable q) || q.epoch().isEmpty()) {
            return Stream.empty();
        }
        int could = CandidateRanking.successors(
                        r.seen.estate(), q.epoch().get(), q.heartbeats().values())
                .size();
        return own(r, could);
    }

    private static Instant lookedAt(Row before, Snapshot seen) {
        return seen.observation() instanceof Observation.Observed o
                ? o.at()
                : before == null ? seen.now() : before.lookedAt();
    }

    private static double age(Row r) {
        return Duration.between(r.lookedAt(), r.estate.clock().now()).toMillis() / 1000.0;
    }

    private static boolean holds(Snapshot seen, City city) {
        return seen.quorum() instanceof Quorum.Reachable q && q.holds(city);
    }

    private static double remaining(Snapshot seen) {
        return seen.permit() instanceof Permit.Primary p
                ? Math.max(0, Duration.between(seen.now(), p.until()).toMillis() / 1000.0)
                : 0;
    }

    private static boolean awaitsConfirmation(Snapshot seen) {
        return seen.quorum() instanceof Quorum.Reachable q
                && CityState.of(seen) instanceof CityState.AwaitingFence(var _, var last)
                && BrokenFence.blocks(last, q);
    }

    private static boolean refuses(Snapshot seen) {
        return seen.quorum() instanceof Quorum.Unreachable u && u.reason() != Reason.QUORUM_UNREACHABLE;
    }

    private Gauges gauge(String name, String description) {
        return new Gauges(registry, name, description);
    }

    private void rows(Gauges gauges, Function<Row, Stream<Told>> of) {
        Map<Tags, Number> all = new HashMap<>();
        latest.values().forEach(row -> of.apply(row).forEach(told -> all.put(told.tags, told.number)));
        gauges.tell(all);
    }

    /** What is told of the operator's own city. */
    private static Stream<Told> own(Row r, Number number) {
        return Stream.of(row(r, r.estate.self(), number));
    }

    private static Told row(Row r, City city, Number number) {
        return new Told(tags(r.estate.key(), city), number);
    }

    static Tags tags(EstateKey estate, City city) {
        return tags(estate).and("city", city.name());
    }

    private static Tags tags(EstateKey estate) {
        return Tags.of("namespace", estate.namespace(), "policy", estate.policy());
    }
}
