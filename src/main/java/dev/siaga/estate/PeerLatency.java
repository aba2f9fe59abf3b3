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
 * What became of this replica's questions to the other cities' streaming addresses: whether a city is still there,
 * and how long the way to it and back takes. Times are those of {@link dev.siaga.operator.OperatorClock#nanoTime()}.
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

    /** What another address answered, or didn't, says nothing of the one that the city has now. */
    public void leadsTo(City city, Estate.Upstream address) {
        Estate.Upstream before = addresses.put(city, address);
        if (before != null && !before.equals(address)) {
            ways.remove(city);
        }
    }

    /** Whether it had answered before, and the last question, begun then or later, wasn't answered. */
    public boolean lost(City city, long since) {
        Way way = ways.get(city);
        return way != null && !way.there() && !way.answers().isEmpty() && way.askedAt() - since >= 0;
    }

    /** For how long every question has gone unanswered. Zero if none was ever answered: the operator may have no way there. */
    Duration lostFor(City city) {
        Way way = ways.get(city);
        return way == null || way.answers().isEmpty()
                ? Duration.ZERO
                : Duration.ofNanos(way.askedAt() - way.missedSince().orElse(way.askedAt()));
    }

    /** Whether the last question was answered. */
    public boolean there(City city) {
        return Optional.ofNullable(ways.get(city)).filter(Way::there).isPresent();
    }

    /** The median of the last answers. */
    public Optional<Duration> roundTrip(City city) {
        List<Duration> answers = answers(city).stream().sorted().toList();
        return answers.isEmpty() ? Optional.empty() : Optional.of(answers.get(answers.size() / 2));
    }

    /** Whether it ever has. */
    public boolean answered(City city) {
        return !answers(city).isEmpty();
    }

    /** What is known of all that were asked, whether they answer now or not. */
    public Ways seen() {
        return new Ways(ways.keySet().stream().collect(Collectors.toMap(city -> city, this::roundTrip)));
    }

    /** Whether it is time for the next question. */
    public boolean due(City city, long now, Duration every) {
        Way way = ways.get(city);
        return way == null || now - way.askedAt() >= every.toNanos();
    }

    private List<Duration> answers(City city) {
        Way way = ways.get(city);
        return way == null ? List.of() : way.answers();
    }
}
