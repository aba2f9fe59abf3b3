package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.words.City;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** How far an estate is whose policy has commits wait for other cities. */
public sealed interface SyncReplicationStatus {

    /** No failover loses an acknowledged write. */
    record InSync() implements SyncReplicationStatus {}

    /** Which writes the cities have isn't certain yet. */
    record CatchingUp() implements SyncReplicationStatus {}

    /** Commits wait until others receive as well. */
    record TooFew() implements SyncReplicationStatus {}

    /** So few that commits wait for nobody, as the policy wants it then. */
    record Degraded() implements SyncReplicationStatus {}

    /** PostgreSQL tells standbys apart by their names alone. */
    record DuplicateNames(String member) implements SyncReplicationStatus {}

    /** Commits wait, but a receipt under this name may be of another city than is meant. */
    record Shared(String member) implements SyncReplicationStatus {}

    /** This maker of a city's Patroni takes the names out again. */
    record Undone(City city, String maker) implements SyncReplicationStatus {}

    /** PostgreSQL shows that commits don't wait as configured. */
    record NotWaiting(String why) implements SyncReplicationStatus {}

    /** Patroni's own synchronous mode writes names of its own. */
    record EngineManaged() implements SyncReplicationStatus {}

    /**
     * What is known of the streams.
     *
     * @param receiving the cities beside the primary's that receive its log now
     * @param leaders the members that lead there and in the primary's city, of which each may be primary next
     * @param duplicateName see {@link SyncReplicationStatus#namesake}
     * @param shared see {@link SyncReplicationStatus#shared}
     * @param undoing the makers that undo it, by city
     * @param engineManaged whether Patroni's own synchronous mode is on in the primary's city
     */
    record Streaming(
            Set<City> receiving,
            Map<City, String> leaders,
            Optional<String> duplicateName,
            Optional<String> shared,
            Map<City, String> undoing,
            boolean engineManaged) {}

    /** @param counts whether a failover may count on what other cities have */
    static SyncReplicationStatus of(List<City> cities, Estate.Commits wanted, boolean counts, Streaming streams) {
        // A namesake among the replicas of a city that stands by doesn't keep the primary's city from counting.
        Optional<String> twice = twice(streams.leaders().values())
                .or(() -> streams.duplicateName().filter(_ -> !counts));
        boolean enough = streams.receiving().size() >= SyncStandbySet.needed(cities.size());
        if (twice.isPresent()) {
            return new DuplicateNames(twice.get());
        }
        if (streams.shared().isPresent()) {
            return new Shared(streams.shared().get());
        }
        if (!streams.undoing().isEmpty()) {
            City first = cities.stream()
                    .filter(streams.undoing()::containsKey)
                    .findFirst()
                    .orElseThrow();
            return new Undone(first, streams.undoing().get(first));
        }
        if (streams.engineManaged()) {
            return new EngineManaged();
        }
        if (!enough) {
            return counts || wanted == Estate.Commits.WAIT ? new TooFew() : new Degraded();
        }
        return counts ? new InSync() : new CatchingUp();
    }

    /**
     * What the primary's city alone knows: that other cities have received too little for so long that it doesn't
     * pass by itself.
     */
    static Optional<SyncReplicationStatus> lacking(Snapshot s) {
        if (!(s.quorum() instanceof Quorum.Reachable q)
                || !q.holds(s.self())
                || !s.estate().commits().synchronous()
                || s.streams().fewerThanNeeded().compareTo(Streams.LATELY) < 0) {
            return Optional.empty();
        }
        Optional<Observation.SyncStandbyNames> configured =
                s.observation().settings().map(Observation.Settings::awaited);
        if (configured.isEmpty() || configured.get().overwritten()) {
            return Optional.empty();
        }
        return configured.get().names().isPresent()
                ? Optional.of(new TooFew())
                : Optional.<SyncReplicationStatus>of(new Degraded())
                        .filter(_ -> s.estate().commits() == Estate.Commits.WAIT_OR_DEGRADE);
    }

    /** A name that a primary of this city would meet twice: among the members here and those that lead other cities. */
    static Optional<String> duplicateName(Snapshot s, Quorum.Reachable q) {
        return twice(Stream.concat(
                        s.observation().members().stream().map(Member::name).distinct(),
                        s.otherCities().flatMap(city -> SyncStandbySelection.leading(q, city).stream()))
                .toList());
    }

    /** A name under which two standbys stream now, or that is written down for two cities. */
    static Optional<String> shared(Snapshot s, SyncStandbySet syncStandbys) {
        return DuplicateApplicationName.streaming(s).stream()
                .min(String::compareTo)
                .or(() -> twice(syncStandbys.members().values().stream()
                        .flatMap(Set::stream)
                        .sorted()
                        .toList()));
    }

    private static Optional<String> twice(Collection<String> names) {
        Set<String> seen = new HashSet<>();
        return List.copyOf(names).stream().filter(name -> !seen.add(name)).findFirst();
    }
}
