package dev.siaga.estate;

import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import java.time.Duration;

/**
 * An operator that has just started knows nothing of an estate. That is no fault of the estate: to tell it would wake
 * people at each restart.
 */
public final class FirstLook {
    /** What isn't known after this time is told, so that no operator stops in silence. */
    static final Duration AT_MOST = Duration.ofSeconds(15);

    private FirstLook() {}

    /** Whether the quorum is untried, or the permit or the members haven't been seen yet. */
    public static boolean isAwaited(EstateState estate) {
        return estate.quorum().isNew()
                && (estate.quorum().unreachable().filter(Quorum::untried).isPresent()
                        || !estate.permitSight().known()
                        || estate.observation() instanceof Observation.Missing);
    }
}
