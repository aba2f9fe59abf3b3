package dev.siaga.primacy;

import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Promote;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.NextPrimary;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What was observed and decided for an estate, and what blocked the decision. */
record Step(Snapshot seen, RuleResult result, Optional<String> obstacle) {
    static final Duration AGAIN = Duration.ofMillis(500);
    static final Duration SOON = Duration.ofMillis(150);
    /** For what only time changes, and for figures. */
    static final Duration AT_REST = Duration.ofSeconds(3);

    private static final int MOST_AT_ONCE = 5;

    FailoverDecision decision() {
        return result.decision();
    }

    /** Whether the next step follows at once, in the same reconciliation. */
    static boolean goOn(List<Step> taken) {
        Step last = taken.getLast();
        boolean raced =
                taken.size() > 1 && taken.get(taken.size() - 2).obstacle().isPresent();
        return taken.size() < MOST_AT_ONCE
                && last.decision().goesOn(last.obstacle().isEmpty(), raced);
    }

    boolean awaitsAnother() {
        return NextPrimary.awaited(seen, decision());
    }

    /**
     * When to decide again. The end of the fence grace is known. What another city does next may come any moment, and
     * so may the city's own new primary: until it is seen, nobody writes. Where nothing is to be done,
     * {@link EstateNews} tells when that changes.
     */
    Duration again() {
        if (decision() instanceof FailoverDecision.AwaitFence await
                && await.remaining().compareTo(AGAIN) < 0) {
            return await.remaining().plusMillis(1);
        }
        boolean promoting = decision() instanceof Promote && obstacle.isEmpty()
                || decision().reason() == Reason.AWAITING_LOCAL_PRIMARY;
        if (promoting || awaitsAnother()) {
            return SOON;
        }
        boolean idle = decision().settled() || decision() instanceof FailoverDecision.Hold;
        return idle && obstacle.isEmpty() ? AT_REST : AGAIN;
    }
}
