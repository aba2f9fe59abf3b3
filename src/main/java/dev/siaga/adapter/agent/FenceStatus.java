package dev.siaga.adapter.agent;

import dev.siaga.adapter.wire.Fields;
import java.time.Duration;
import java.util.Optional;

/**
 * What the agent reports of its own fence, with every engine.
 *
 * @param disarmed whether it stops nothing, because it has found that Siaga doesn't manage the database
 * @param watched whether the launcher's watcher runs beside a postmaster
 * @param launched whether the launcher has ever started PostgreSQL in this Pod
 * @param remaining for how long PostgreSQL may still be primary. Empty unless that ends with the permit
 */
public record FenceStatus(boolean disarmed, boolean watched, boolean launched, Optional<Duration> remaining) {

    static FenceStatus parse(Fields answer) {
        return new FenceStatus(
                answer.flag("disarmed"),
                answer.flag("watched"),
                answer.flag("launched"),
                answer.number("remainingMillis").stream()
                        .mapToObj(Duration::ofMillis)
                        .findFirst());
    }
}
