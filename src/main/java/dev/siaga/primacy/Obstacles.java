package dev.siaga.primacy;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which obstacles of an estate are worth a warning. Most are not: a write meets the city's own renewal and is taken at the next try, or an act waits for
 * Patroni's next loop.
 */
final class Obstacles {
    private static final Duration LASTING = Duration.ofSeconds(15);
    private static final Duration FORGOTTEN = Duration.ofMinutes(1);

    private record Met(Instant first, Instant last) {}

    /** By act: other decisions may come between two tries. */
    private final Map<String, Met> acts = new ConcurrentHashMap<>();

    /**
     * The obstacle, if this act has met one at every try for a while.
     *
     * @param planned how long the act waits when all is well
     */
    Optional<String> lasting(String act, Optional<String> obstacle, Duration planned, Instant now) {
        if (obstacle.isEmpty()) {
            acts.remove(act);
            return obstacle;
        }
        Instant first = Optional.ofNullable(acts.get(act))
                .filter(before -> before.last().plus(FORGOTTEN).isAfter(now))
                .map(Met::first)
                .orElse(now);
        acts.put(act, new Met(first, now));
        return obstacle.filter(_ -> !first.plus(planned).plus(LASTING).isAfter(now));
    }
}
