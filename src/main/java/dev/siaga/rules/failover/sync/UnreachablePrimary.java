package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.eligibility.CandidateRanking;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * No standby city can connect to a synchronous primary, for example because its load balancer has failed. Its commits
 * would wait for ever. The other cities have every acknowledged commit, so one of them takes over.
 */
public final class UnreachablePrimary {
    private UnreachablePrimary() {}

    /**
     * The new primary must get its confirmations without this city. Otherwise it would wait too if the link is broken,
     * and this city would have to be rewound before anybody could write again.
     */
    public static boolean holds(Snapshot s, Quorum.Reachable q, EpochRecord record) {
        List<Heartbeat> standbys = s.otherCities()
                .map(q.heartbeats()::get)
                .filter(Objects::nonNull)
                .filter(city -> city.standing().primaryUnreachable() && city.showsLog())
                .toList();
        return s.estate().commits() == Estate.Commits.WAIT
                && s.streams().fewerThanNeeded().compareTo(Streams.LATELY) >= 0
                && s.streams().notWaiting().isEmpty()
                && standbys.size() > SyncStandbySet.needed(s.estate().cities().size())
                && SyncFailover.couldBeCertain(
                        s.estate(),
                        record,
                        standbys.stream().map(Heartbeat::city).collect(Collectors.toSet()))
                && !CandidateRanking.successors(s.estate(), record, standbys).isEmpty();
    }

    /** Only when the record says it too: every replica of this city's operator must then leave the epoch to the others. */
    public static Optional<FailoverDecision> toStepDown(Snapshot s, Quorum.Reachable q, EpochRecord record) {
        return record.conditions().unreachable() && holds(s, q, record)
                ? Optional.of(
                        new FailoverDecision.StepDown(
                                record.epoch(),
                                Reason.PRIMARY_UNREACHABLE,
                                "no standby city can connect to this city's streaming address, so its commits wait: releasing the primary role"))
                : Optional.empty();
    }
}
