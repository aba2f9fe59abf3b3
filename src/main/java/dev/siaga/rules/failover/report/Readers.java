package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.eligibility.SystemIdMismatch;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;

/**
 * Which members may be read, and whether a city's database is of any use to the city's users. Members that Patroni may never make primary are the
 * reporting database's: users don't read there, and a city with nothing else has no database.
 */
public final class Readers {
    private Readers() {}

    /** The members of this city that stream and have replayed all but what the recovery point allows to be missing. */
    public static List<Member.Running> own(Snapshot s) {
        return running(s).stream()
                .filter(m -> m.role() != Member.Role.PRIMARY && m.streaming())
                .filter(m -> fresh(s, m.replayed()))
                .toList();
    }

    /** The members of this city that run, however old their data is. */
    public static List<Member.Running> running(Snapshot s) {
        return s.observation()
                .runningMembers()
                .filter(member -> member.canLead() && !SystemIdMismatch.substitutes(s, member))
                .toList();
    }

    /** Whether another city's standbys may be read. */
    public static boolean of(Snapshot s, City city) {
        return s.quorum() instanceof Quorum.Reachable q
                && Optional.ofNullable(q.heartbeats().get(city))
                        .filter(b -> b.role() == Heartbeat.Role.STANDBY && b.healthy() > 0)
                        .filter(b -> !SystemIdMismatch.differsFromHolder(q, b.systemIdentifier()))
                        .filter(b -> fresh(s, b.replayed()))
                        .isPresent();
    }

    /**
     * Whether this city's database is of use: always where primacy is, for its death moves the primary. Elsewhere it is not when no member
     * runs, or when another city is known to write and no member streams. Empty while nobody could look.
     */
    public static Optional<Boolean> usable(Snapshot s) {
        if (!(s.observation() instanceof Observation.Observed)) {
            return Optional.empty();
        }
        List<Member.Running> running = running(s);
        if (!(s.quorum() instanceof Quorum.Reachable q)) {
            return running.isEmpty() ? Optional.empty() : Optional.of(true);
        }
        boolean holds = q.holds(s.self());
        boolean written = q.holderWrites();
        return Optional.of(
                holds || !running.isEmpty() && (!written || running.stream().anyMatch(Member.Running::streaming)));
    }

    /** Positions are compared with the one that the primary had a recovery point ago; without a primary nobody is behind. */
    private static boolean fresh(Snapshot s, Lsn position) {
        if (!(s.quorum() instanceof Quorum.Reachable q) || q.holder().isEmpty()) {
            return true;
        }
        return q.epochForReports()
                .filter(e -> position.compareTo(e.floor()) < 0
                        || s.estate().recoveryPointBytes().stream()
                                .anyMatch(most -> e.position().aheadOf(position) > most))
                .isEmpty();
    }
}
