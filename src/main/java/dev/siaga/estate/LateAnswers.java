package dev.siaga.estate;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Timing;
import java.time.Instant;

/**
 * When this city's API server answered a request for the permit too late, or not at all. A city whose API server
 * stays slow is healthy enough to win an epoch, but not to keep it. It has most data, so it would win again and again.
 */
public final class LateAnswers {
    /** For how many leases a late answer counts. */
    private static final int LATELY = 4;

    private long epoch;
    private Instant last = Instant.MIN;
    private Instant lastButOne = Instant.MIN;
    private Instant inEarlierEpoch = Instant.MIN;

    /** @param during the estate's last epoch, which this city has won */
    public synchronized void late(long during, Instant at) {
        if (during != epoch) {
            inEarlierEpoch = last;
        }
        epoch = during;
        lastButOne = last;
        last = at;
    }

    /** Whether they have cost this city the epoch that it won, and would cost it the next. One slow moment doesn't. */
    synchronized boolean cost(EpochRecord won, Permit permit, Instant now, Timing timing) {
        if (epoch != won.epoch()) {
            return false;
        }
        if (permit.epoch() < won.epoch()) {
            return lasting(won, won.since(), timing);
        }
        return permit instanceof Permit.Primary p && p.endedAt(now) && lasting(won, p.until(), timing);
    }

    /**
     * Where commits waited, a failover loses nothing, and a second try would leave the other cities behind. Elsewhere
     * a failover may lose writes, so the city has that try: it counts only if it was short, and slow before and after.
     */
    private boolean lasting(EpochRecord won, Instant ended, Timing timing) {
        return won.syncStandbys().waits() && lately(lastButOne, ended, timing)
                || won.shortTermsAt(ended, timing) > 0 && lately(inEarlierEpoch, won.since(), timing);
    }

    private static boolean lately(Instant late, Instant before, Timing timing) {
        return late.isAfter(before.minus(timing.lease().multipliedBy(LATELY)));
    }
}
