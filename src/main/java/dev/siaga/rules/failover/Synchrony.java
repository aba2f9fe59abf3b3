package dev.siaga.rules.failover;

import dev.siaga.rules.words.City;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** How far an estate is whose policy has commits wait for other cities. */
public sealed interface Synchrony {

    /** No failover loses an acknowledged write. */
    record InStep() implements Synchrony {}

    /** Which writes the cities have isn't certain yet. */
    record Coming() implements Synchrony {}

    /** Commits wait until others receive as well. */
    record TooFew() implements Synchrony {}

    /** So few that commits wait for nobody, as the policy wants it then. */
    record Degraded() implements Synchrony {}

    /** PostgreSQL tells standbys apart by their names alone. */
    record Alike(String member) implements Synchrony {}

    /** Commits wait, but a receipt under this name may be of another city than is meant. */
    record Shared(String member) implements Synchrony {}

    /** This maker of a city's Patroni takes the names out again. */
    record Undone(City city, String maker) implements Synchrony {}

    /** PostgreSQL shows that commits don't wait as configured. */
    record NotWaiting(String why) implements Synchrony {}

    /** Patroni's own synchronous mode writes names of its own. */
    record EngineManaged() implements Synchrony {}

    /**
     * What is known of the streams.
     *
     * @param receiving the cities beside the primary's that receive its log now
     * @param leaders the members that lead there and in the primary's city, of which each may be primary next
     * @param namesake see {@link Synchrony#namesake}
     * @param shared see {@link Synchrony#shared}
     * @param undoing the makers that undo it, by city
     * @param engineManaged whether Patroni's own synchronous mode is on in the primary's city
     */
    record Streaming(
            Set<City> receiving,
            Map<City, String> leaders,
            Optional<String> namesake,
            Optional<String> shared,
            Map<City, String> undoing,
            boolean engineManaged) {}

    /** @param counts whether a failover may count on what other cities have */
    static Synchrony of(List<City> cities, Estate.Commits wanted, boolean counts, Streaming streams) {
        // A namesake among the replicas of a city that stands by doesn't keep the primary's city from counting.
        Optional<String> twice =
                twice(streams.leaders().values()).or(() -> streams.namesake().filter(_ -> !counts));
        boolean enough = streams.receiving().size() >= Receipts.needed(cities.size());
        if (twice.isPresent()) {
            return new Alike(twice.get());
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
        return counts ? new InStep() : new Coming();
    }

    /**
     * What the primary's city alone knows: that other cities have received too little for so long that it doesn't
     * pass by itself.
     */
    static Optional<Synchrony> lacking(Snapshot s) {
        if (!(s.quorum() instanceof Quorum.Reachable q)
                || !q.holds(s.self())
                || !s.estate().commits().synchronous()
                || s.streams().fewerThanNeeded().compareTo(Streams.LATELY) < 0) {
            return Optional.empty();
        }
        Optional<Evidence.Awaited> configured = s.evidence().settings().map(Evidence.Settings::awaited);
        if (configured.isEmpty() || configured.get().overwritten()) {
            return Optional.empty();
        }
        return configured.get().names().isPresent()
                ? Optional.of(new TooFew())
                : Optional.<Synchrony>of(new Degraded())
                        .filter(_ -> s.estate().commits() == Estate.Commits.WAIT_OR_DEGRADE);
    }

    /** A name that a primary of this city would meet twice: among the members here and those that lead other cities. */
    static Optional<String> namesake(Snapshot s, Quorum.Reachable q) {
        return twice(Stream.concat(
                        s.evidence().members().stream().map(Member::name).distinct(),
                        s.otherCities().flatMap(city -> Receiving.leading(q, city).stream()))
                .toList());
    }

    /** A name under which two standbys stream now, or that is written down for two cities. */
    static Optional<String> shared(Snapshot s, Receipts receipts) {
        return Namesakes.streaming(s).stream()
                .min(String::compareTo)
                .or(() -> twice(receipts.members().values().stream()
                        .flatMap(Set::stream)
                        .sorted()
                        .toList()));
    }

    private static Optional<String> twice(Collection<String> names) {
        Set<String> seen = new HashSet<>();
        return List.copyOf(names).stream().filter(name -> !seen.add(name)).findFirst();
    }
}
