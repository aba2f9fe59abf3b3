package dev.siaga.quorum;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Loss;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What a move may have cost, as long as that isn't certain.
 *
 * @param millis what may be lost was written in the last so much time
 * @param told whether this is the old primary's own word: it knows no better
 */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
public record LossBound(long atLeast, Long atMost, Long millis, boolean told) {
    static LossBound of(Loss.Unknown loss) {
        return new LossBound(
                loss.atLeast(),
                loss.atMost().isPresent() ? (Long) loss.atMost().getAsLong() : null,
                loss.within().map(Duration::toMillis).orElse(null),
                false);
    }

    /** What the new primary found missing is a part of it. */
    static LossBound of(Divergence told, LossBound before) {
        return told.exact()
                ? null
                : new LossBound(
                        Math.max(told.atLeast(), before == null ? 0 : before.atLeast()), told.atMost(), null, true);
    }

    Loss.Unknown parse() {
        return new Loss.Unknown(
                atLeast,
                atMost == null ? OptionalLong.empty() : OptionalLong.of(atMost),
                Optional.ofNullable(millis).map(Duration::ofMillis));
    }
}
