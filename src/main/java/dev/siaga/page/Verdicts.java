package dev.siaga.page;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the API server said, for a minute; and while it says nothing, for ten: a page that goes dark in an outage is of no use. Holds so many answers at
 * most.
 */
final class Verdicts<V> {
    static final Duration FRESH = Duration.ofMinutes(1);
    static final Duration TIDED_OVER = Duration.ofMinutes(10);

    private record Said<V>(V verdict, Instant at) {}

    private final Cache<String, Said<V>> said;

    Verdicts(int most) {
        said = Caffeine.newBuilder().maximumSize(most).executor(Runnable::run).build();
    }

    /** Empty when nobody can tell now, and nobody told lately. */
    Optional<V> of(String question, Instant now, Supplier<Optional<V>> ask) {
        Optional<Said<V>> known = Optional.ofNullable(said.getIfPresent(question));
        if (known.filter(s -> s.at().plus(FRESH).isAfter(now)).isPresent()) {
            return known.map(Said::verdict);
        }
        Optional<V> answer = ask.get();
        answer.ifPresent(verdict -> learn(question, verdict, now));
        return answer.or(
                () -> known.filter(s -> s.at().plus(TIDED_OVER).isAfter(now)).map(Said::verdict));
    }

    void learn(String question, V verdict, Instant now) {
        said.put(question, new Said<>(verdict, now));
    }

    boolean knows(String question) {
        return said.getIfPresent(question) != null;
    }
}
