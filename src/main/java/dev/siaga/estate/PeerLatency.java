package dev.siaga.estate;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.watch.Ways;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of this replica's probes of the other cities' streaming addresses: whether each answers, and its
 * round-trip time. Times are those of {@link dev.siaga.operator.OperatorClock#nanoTime()}.
 */
public final class PeerLatency {
    /** So many that one slow answer, or two, don't count. */
    private static final int LAST = 5;

    /**
     * @param askedAt when the last question was begun
     * @param missedSince when the first of those that were not answered in a row was begun
     * @param answers how long the last answers took, the newest first
     */
    private record Way(long askedAt, OptionalLong missedSince, List<Duration> answers) {
        boolean there() {
            return missedSince.isEmpty();
        }
    }

    private final Map<City, Way> ways = new ConcurrentHashMap<>();
    private final Map<City, Estate.Upstream> addresses = new ConcurrentHashMap<>();

    /** Empty when nobody answered. */
    public void told(City city, long askedAt, Optional<Duration> roundTrip) {
        ways.compute(city, (_, before) -> {
            List<Duration> earlier = before == null ? List.of() : before.answers();
            List<Duration> answers = Stream.concat(roundTrip.stream(), earlier.stream())
                    .limit(LAST)
                    .toList();
            long missedSince = before == null ? askedAt : before.missedSince().orElse(askedAt);
            return new Way(
                    askedAt, roundTrip.isPresent() ? OptionalLong.empty() : OptionalLong.of(missedSince), answers);
        });
    }

    /** When a city's address changes, the probes of the old one are forgotten. */
    public void leadsTo(City city, Estate.Upstream address) {
        Estate.Upstream before = addresses.put(city, address);
        if (before != null && !before.equals(address)) {
            ways.remove(city);
        }
    }

    /** Whether it has answered before, but not the last probe, which began at this time or later. */
    public boolean lost(City city, long since) {
        Way way = ways.get(city);
        return way != null && !way.there() && !way.answers().isEmpty() && way.askedAt() - since >= 0;
    }

    /** For how long no probe has been answered. Zero if none ever was: the operator may have no route there. */
    Duration lostFor(City city) {
        Way way = ways.get(city);
        return way == null || way.answers().isEmpty()
                ? Duration.ZERO
                : Duration.ofNanos(way.askedAt() - way.missedSince().orElse(way.askedAt()));
    }

    /** Whether the last probe was answered. */
    public boolean there(City city) {
        return Optional.ofNullable(ways.get(city)).filter(Way::there).isPresent();
    }

    /** The median of the last answers. */
    public Optional<Duration> roundTrip(City city) {
        List<Duration> answers = answers(city).stream().sorted().toList();
        return answers.isEmpty() ? Optional.empty() : Optional.of(answers.get(answers.size() / 2));
    }

    /** Whether a probe was ever answered. */
    public boolean answered(City city) {
        return !answers(city).isEmpty();
    }

    /** The round-trip times of all cities that were probed, whether they answer now or not. */
    public Ways seen() {
        return new Ways(ways.keySet().stream().collect(Collectors.toMap(city -> city, this::roundTrip)));
    }

    /** Whether the next probe is due. */
    public boolean due(City city, long now, Duration every) {
        Way way = ways.get(city);
        return way == null || now - way.askedAt() >= every.toNanos();
    }

    private List<Duration> answers(City city) {
        Way way = ways.get(city);
        return way == null ? List.of() : way.answers();
    }
}
