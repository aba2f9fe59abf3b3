package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.eligibility.CandidateRanking;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Stall;
import dev.siaga.rules.failover.model.SyncStandbySet;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who needs WAL that its source has removed can never catch up, and is cloned again. Patroni clones a replica from its
 * leader. It can't clone a standby leader, so all members of such a city are made anew.
 */
public final class RemovedWal {
    /** Names decide between cities that have the same, so that never both go at once. */
    private static final Comparator<Heartbeat> LEAST_FIRST = Comparator.comparing(Heartbeat::position)
            .thenComparing(b -> b.city().name());

    private RemovedWal() {}

    public static Optional<FailoverDecision> ofReplica(Snapshot s, Quorum.Reachable q) {
        boolean leaderWorks = s.observation().streaming().orElse(q.holds(s.self()));
        return hopeless(s)
                .filter(place -> !place.leads() && leaderWorks)
                .findFirst()
                .map(place -> new FailoverDecision.Reinitialize(
                        place.member(),
                        Reason.WAL_REMOVED,
                        "%s needs WAL that %s doesn't keep any more: having it cloned again"
                                .formatted(place.member(), place.leader())));
    }

    public static Optional<FailoverDecision> ofCity(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        return hopeless(s)
                .filter(place -> place.leads() && cityMayGo(s, q, place))
                .findFirst()
                .map(_ -> reclone(h, Rejoin.fromNowOn(s)));
    }

    /** What was rewound in vain is no copy of anything, so it waits for no other city. */
    private static boolean cityMayGo(Snapshot s, Quorum.Reachable q, Stall.Place place) {
        return q.epoch()
                .filter(last -> last.successor().isEmpty())
                .filter(last -> place.kind() == Stall.Kind.REWOUND || othersHaveItAll(s, q, last))
                .isPresent();
    }

    /** The same, once it has begun. The permit doesn't say why a city is made anew. */
    static Optional<FailoverDecision> goesOn(Snapshot s, Quorum.Holder h, Instant until) {
        return s.streams().stalls().stream()
                .filter(stall -> stall.place().leads() && stall.unkept().isPositive())
                .findFirst()
                .map(_ -> reclone(h, until));
    }

    private static Stream<Stall.Place> hopeless(Snapshot s) {
        return s.streams().stalls().stream()
                .filter(stall -> stall.hopeless(s.estate().timing()))
                .map(Stall::place)
                .filter(place -> place.epoch() == s.permit().epoch())
                .filter(place -> place.kind() == Stall.Kind.REWOUND
                        ? s.observation().onlyStarts()
                        : runsAt(s.observation(), place));
    }

    /** A member that may never lead may be delayed on purpose: it then looks the same after each restart. */
    private static boolean runsAt(Observation seen, Stall.Place place) {
        return seen.leading().map(Member::name).equals(Optional.of(place.leader()))
                && seen.members().stream()
                        .anyMatch(m -> m instanceof Member.Running running
                                && running.name().equals(place.member())
                                && running.position().equals(place.position())
                                && running.canLead());
    }

    /**
     * As many standby cities as a commit waits for have all that this one has, so the primary may be lost too. With two
     * cities only the primary has it. The gate for data checks that it runs, and keeps the old volumes.
     */
    private static boolean othersHaveItAll(Snapshot s, Quorum.Reachable q, EpochRecord last) {
        Heartbeat own = q.heartbeats().get(s.self());
        int cities = s.estate().cities().size();
        return own != null
                && own.showsLog()
                && s.otherCities()
                                .flatMap(
                                        city -> Stream.ofNullable(q.heartbeats().get(city)))
                                .filter(b -> b.role() == Heartbeat.Role.STANDBY && b.canBePromoted())
                                .filter(b -> b.permitEpoch() == last.epoch())
                                .filter(b -> CandidateRanking.sameSystem(last, b))
                                .filter(b -> LEAST_FIRST.compare(b, own) > 0)
                                .count()
                        >= Math.min(SyncStandbySet.needed(cities), cities - 2);
    }

    private static FailoverDecision reclone(Quorum.Holder h, Instant until) {
        return new FailoverDecision.Reclone(
                h.epoch(),
                until,
                Optional.empty(),
                Reason.WAL_REMOVED,
                "this city needs WAL that %s doesn't keep any more: Siaga deletes its members' PVCs and clones them again"
                        .formatted(h.city()));
    }
}
