package dev.siaga.estate;

import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.Permit;
import dev.siaga.rules.failover.Quorum;
import dev.siaga.rules.failover.Reason;
import java.time.Duration;

/** With many estates, an operator does less often what no failover and no permit depends on. */
public record Crowd(int estates) {
    private static final int FEW = 30;
    /** More would make a status so old that {@code kubectl siaga status} warns of it. */
    private static final int MOST_TIMES = 3;

    /**
     * Whether all that there is to tell is a silence of the quorum which may be just an election. Nothing can be done
     * about it, and to tell it for hundreds of estates takes the time that their permits need afterwards.
     */
    public boolean sitsOut(Quorum quorum, FailoverDecision decision) {
        return many()
                && decision instanceof FailoverDecision.Hold
                && decision.reason() == Reason.QUORUM_UNREACHABLE
                && quorum instanceof Quorum.Unreachable silent
                && silent.since().compareTo(QuorumSight.ELECTION) < 0;
    }

    /** Among many, one that no city has taken up yet comes last: it goes on as it did, and has no permit to lose. */
    public boolean putsBehind(EstateRuntime estate) {
        return many() && estate.highestEpoch() == 0 && estate.permit() instanceof Permit.Absent;
    }

    public boolean many() {
        return estates > FEW;
    }

    /** How long to wait, where an operator with few estates waits this long. */
    public Duration stretched(Duration usual) {
        return usual.multipliedBy(Math.clamp(estates, FEW, FEW * MOST_TIMES)).dividedBy(FEW);
    }
}
