package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.eligibility.OlderData;
import dev.siaga.rules.failover.eligibility.SystemIdMismatch;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.standby.UpstreamDown;
import dev.siaga.rules.words.City;
import java.util.Map;
import java.util.Optional;

/**
 * Where a city's writers may go. A session outlasts the address in its Service. So the way to an {@link SystemIdMismatch}
 * must be closed before that one answers, and not when the news of it arrives.
 */
public final class Writers {
    private Writers() {}

    /** Whether clients are better refused than left where they were led. */
    public static boolean refused(Snapshot s) {
        return s.starts().olderData().isPresent() && s.quorum() instanceof Quorum.Reachable q && q.holds(s.self())
                || s.lastHolderSilent()
                || s.holderOutOfReach()
                || doubted(s).isPresent();
    }

    /** The holder, if what answers there now or next may be a substitute. */
    public static Optional<City> doubted(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q && q.holder().isPresent()
                ? q.epoch()
                        .filter(last -> doubted(s.self(), s.observation(), last, q.heartbeats()))
                        .map(EpochRecord::city)
                : Optional.empty();
    }

    /** The same by the quorum's last answer, so that no closed way opens when the quorum is lost. */
    public static boolean doubted(City self, Observation own, EpochRecord last, Map<City, Heartbeat> heartbeats) {
        return last.city().equals(self) ? doubtedHere(last, own) : doubtedThere(last, heartbeats, own);
    }

    private static boolean doubtedHere(EpochRecord last, Observation own) {
        return own.running(Member.Role.PRIMARY)
                .map(primary -> !SystemIdMismatch.counts(last, primary.systemIdentifier(), primary.position()))
                .orElseGet(() -> SystemIdMismatch.substitutes(last, own));
    }

    private static boolean doubtedThere(EpochRecord last, Map<City, Heartbeat> heartbeats, Observation own) {
        Heartbeat holder = heartbeats.get(last.city());
        return holder != null
                && (OlderData.reportedBy(holder, last)
                        || !SystemIdMismatch.counts(last, holder)
                                && (holder.role() == Heartbeat.Role.PRIMARY || streamHasEnded(own)));
    }

    /**
     * A beacon shows no database also when its operator can't ask Patroni. An expired certificate does that in all
     * cities at once, while the database works. So this city must have seen the end itself.
     */
    private static boolean streamHasEnded(Observation own) {
        return (own.furthest().isPresent() || own.certainlyReadOnly()) && !UpstreamDown.streams(own);
    }
}
