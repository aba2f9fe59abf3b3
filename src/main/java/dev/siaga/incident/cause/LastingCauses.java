package dev.siaga.incident.cause;

import dev.siaga.estate.EstateView;
import dev.siaga.estate.PerEstate;
import dev.siaga.incident.desk.EstateReporter;
import dev.siaga.rules.incident.Cause;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Tells of causes that last, and of their end when that lasts as well: one good answer is luck. */
@Singleton
class LastingCauses {
    private final EstateReporter reporter;
    private final PerEstate<Map<String, Standing>> standing = new PerEstate<>(_ -> new ConcurrentHashMap<>());

    /** Since when a cause is seen, or not, without a break. */
    private record Standing(boolean seen, Instant since) {}

    LastingCauses(EstateReporter reporter) {
        this.reporter = reporter;
    }

    void follow(EstateView estate, String key, Optional<Cause> cause, Duration atLeast, Instant now) {
        follow(estate, key, cause, atLeast, Instant.MIN, now);
    }

    /** What is seen since no later than {@code told} is told by another incident already. */
    void follow(EstateView estate, String key, Optional<Cause> cause, Duration atLeast, Instant told, Instant now) {
        switch (judge(estate, key, cause.isPresent(), atLeast, told, now)) {
            case DECLARE -> reporter.declare(estate, cause.orElseThrow());
            case CALM -> reporter.calm(estate, key, now);
            case NOTHING -> {}
        }
    }

    enum Say {
        NOTHING,
        DECLARE,
        CALM
    }

    Say judge(EstateView estate, String key, boolean seen, Duration atLeast, Instant told, Instant now) {
        Instant since = standing.of(estate)
                .compute(key, (_, known) -> known != null && known.seen() == seen ? known : new Standing(seen, now))
                .since();
        if (Duration.between(since, now).compareTo(atLeast) < 0 || seen && !since.isAfter(told)) {
            return Say.NOTHING;
        }
        return seen ? Say.DECLARE : Say.CALM;
    }

    /** Nobody can say whether it is there: what was seen before has not lasted, and has not ended. */
    void lostSight(EstateView estate, String key) {
        standing.of(estate).computeIfPresent(key, (_, known) -> known.seen() ? null : known);
    }
}
