package dev.siaga.primacy;

import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.rules.failover.Evidence;
import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.FailoverDecision.Promote;
import dev.siaga.rules.failover.NextPrimary;
import dev.siaga.rules.failover.Reason;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.Snapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * What was seen and decided for an estate, and what stood in the way of it.
 *
 * @param inLine other estates come first
 */
record Step(Snapshot seen, RuleResult result, Optional<String> obstacle, boolean inLine) {
    static final Duration AGAIN = Duration.ofMillis(500);
    static final Duration SOON = Duration.ofMillis(150);
    /** For what only time changes, and for figures. */
    static final Duration AT_REST = Duration.ofSeconds(3);

    FailoverDecision decision() { return result.decision(); }

boolean goesOn(boolean raced) {
        return !inLine && decision().goesOn(obstacle.isEmpty(), raced);
    }

    /** Who waits in a long line is looked at seldom. That the last look has grown old is nothing to tell then. */
    boolean betweenLooks(EstateRuntime estate) {
        return inLine
                && seen.evidence() instanceof Evidence.Blind
                && estate.evidence() instanceof Evidence.Observed
                && estate.permitSight().known();
    }

    boolean awaitsAnother() {
        return !inLine && NextPrimary.awaited(seen, decision());
    }

    /**
     * When to decide again. The end of the fence grace is known. What another city does next may come any moment, and
     * so may the city's own new primary: until it is seen, nobody writes. Where nothing is to be done,
     * {@link EstateNews} tells when that changes.
     */
    Duration again(Crowd crowd) {
        if (decision() instanceof FailoverDecision.AwaitFence await
                && await.remaining().compareTo(AGAIN) < 0) {
            return await.remaining().plusMillis(1);
        }
        boolean promoting =
                decision() instanceof Promote && obstacle.isEmpty() || decision().reason() == Reason.AWAITING_LOCAL_PRIMARY;
        if (promoting || awaitsAnother()) {
            return SOON;
        }
        if (inLine || decision().settled() && obstacle.isEmpty()) {
            return crowd.stretched(AT_REST);
        }
        return decision() instanceof FailoverDecision.Hold && obstacle.isEmpty() ? AT_REST : AGAIN;
    }
}
