package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.Evidence;
import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.Member;
import dev.siaga.rules.failover.Reason;
import jakarta.inject.Singleton;
import java.time.Duration;

/**
 * Whether many estates have no primary and wait only for their turn in this operator. The statuses of their cities
 * would take much of the API server's time just then.
 */
@Singleton
public class Rush {
    private static final int FEW = 10;
    /** Steps may fail for good, and people must see why (I7). Then nothing is held back for as long again. */
    private static final long AT_MOST = Duration.ofMinutes(1).toNanos();

    private final OperatorClock clock;
    private boolean many;
    private long since;

    public Rush(OperatorClock clock) {
        this.clock = clock;
        this.since = clock.nanoTime() - 2 * AT_MOST;
    }

    /** Whether writes wait for this step. They don't while an estate is taken up. */
    public static boolean counts(FailoverDecision decision, Evidence city) {
        return switch (decision) {
            case FailoverDecision.StopReceiving _, FailoverDecision.TellSeal _ -> true;
            case FailoverDecision.Promote _ -> city.running(Member.Role.PRIMARY).isEmpty();
            case FailoverDecision.Contend contend -> contend.reason() != Reason.ADOPTED;
            default -> false;
        };
    }

    /** @param due for how many estates such a step is next */
    public synchronized void seen(Crowd crowd, long due) {
        many = crowd.many() && due > FEW;
        if (many && clock.nanoTime() - since >= 2 * AT_MOST) {
            since = clock.nanoTime();
        }
    }

    public synchronized boolean lasts() {
        return many && clock.nanoTime() - since < AT_MOST;
    }
}
