package dev.siaga.primacy;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.sync.SyncReplicationStatus;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** For whom the commits of synchronous estates wait, told by the city that holds primacy alone. */
final class CommitMetrics {
    private record Seen(EstateView estate, Snapshot snapshot) {}

    private record Row(Tags tags, ReplicationStatus status, boolean stalled) {}

    private final Map<EstateKey, Seen> latest = new ConcurrentHashMap<>();
    private final Gauges safe;
    private final Gauges cities;
    private final Gauges wait;
    private final Gauges stalled;

    CommitMetrics(MeterRegistry registry) {
        safe = new Gauges(
                registry,
                "siaga.commits.safe",
                "1 while no failover loses an acknowledged write, 0 while the policy asks for that in vain");
        cities = new Gauges(registry, "siaga.commits.cities", "Other cities that receive the primary's WAL");
        wait = new Gauges(
                registry,
                "siaga.commits.wait.seconds",
                "The round-trip time that each commit waits for: to the farthest city that it needs");
        stalled = new Gauges(
                registry, "siaga.commits.stalled", "1 while commits wait because too few other cities receive them");
    }

    void see(EstateView estate, Snapshot seen) {
        boolean holds = seen.quorum() instanceof Quorum.Reachable q && q.holds(seen.self());
        if (!holds || !seen.estate().commits().synchronous()) {
            latest.remove(estate.key());
            return;
        }
        latest.put(estate.key(), new Seen(estate, seen));
    }

    void tell() {
        List<Row> rows =
                latest.values().stream().flatMap(seen -> row(seen).stream()).toList();
        tell(safe, rows, row -> row.status().counts() ? 1 : 0);
        tell(cities, rows, row -> row.status().receiving().size());
        tell(stalled, rows, row -> row.stalled() ? 1 : 0);
        Map<Tags, Number> ways = new HashMap<>();
        rows.forEach(row -> row.status().commitWait().ifPresent(way -> ways.put(row.tags(), way.toNanos() / 1e9)));
        wait.tell(ways);
    }

    private static Optional<Row> row(Seen seen) {
        EstateView estate = seen.estate();
        boolean waits = SyncReplicationStatus.lacking(seen.snapshot())
                .filter(SyncReplicationStatus.TooFew.class::isInstance)
                .isPresent();
        return ReplicationStatus.of(estate, seen.snapshot())
                .map(status -> new Row(PrimacyMetrics.tags(estate.key(), estate.self()), status, waits));
    }

    void forget(EstateKey estate) {
        latest.remove(estate);
    }

    private static void tell(Gauges gauges, List<Row> rows, Function<Row, Number> number) {
        Map<Tags, Number> all = new HashMap<>();
        rows.forEach(row -> all.put(row.tags(), number.apply(row)));
        gauges.tell(all);
    }
}
