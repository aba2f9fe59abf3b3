package dev.siaga.simulation;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.QuorumReading;
import dev.siaga.primacy.Replica;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverConditions;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.QuorumSilence;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The protocol broken on purpose, to see that a history catches it. Each break sits where the product meets the simulation: in what it sees,
 * what it decides, what it sends, or what judges it.
 */
enum Mutant {
    NONE,
    /** Nobody waits until the last holder has stopped. AgentFenceTest shows it. */
    SKIP_GRACE,
    /** The permit counts from the arrival of the answer, not from the sending of the keep-alive. LateMessagesTest shows it. */
    PERMIT_FROM_ANSWER,
    /** The permit lasts as long as the lease. */
    PERMIT_WITHOUT_MARGIN,
    /** Transactions don't compare the epoch's record. Random faults hardly ever show it: LateMessagesTest does. */
    NO_EPOCH_COMPARE,
    /** Transactions don't compare the holder. */
    NO_HOLDER_COMPARE,
    /** Permits are written over whatever is there. */
    NO_PERMIT_COMPARE,
    /** The API server judges nothing. */
    NO_GUARD,
    /** Primacy is given back while the city may still write. The executor checks the fence once more, so no known history shows it. */
    RELEASE_BEFORE_FENCED,
    /** The permit says standby before every member was seen in recovery. */
    STANDBY_BEFORE_RECOVERY,
    /** The successor of a planned move doesn't wait for the last position. */
    SWITCH_BEFORE_CAUGHT_UP,
    /** Nobody knows where timelines began. */
    FORGET_LINEAGE,
    /** Nobody knows what the winners of epochs stood on. */
    FORGET_WINS,
    /** A city that reconnects to the quorum doesn't wait for new heartbeats. OldHeartbeatsTest shows it. */
    TRUST_OLD_BEACONS,
    /** An operator that is started doesn't know which quorum its city went by. Random faults hardly ever show it: RestoredQuorumTest does. */
    FORGET_QUORUM,
    /** A fork under an equal number is taken for the same log. */
    KEEP_FORK,
    /** Whoever sees that nobody holds primacy contends, best candidate or not. */
    ANYONE_CONTENDS,
    /** What is behind the recovery point may be promoted all the same. */
    IGNORE_RECOVERY_POINT,
    /** A planned move begins by giving primacy back. By itself that is harmless: nothing is given back under a permit that can't be sealed. */
    RELEASE_WITHOUT_DEMOTION,
    /** The same, and a permit counts as sealed whatever it says. Harmless too: one that runs proves no fence. */
    RELEASE_UNSEALED,
    /** A permit that has ended isn't written once more, so that an extension on its way still counts. */
    NO_SEAL,
    /** Members that don't answer are taken for stopped ones. */
    SILENT_IS_GONE,
    /** A database is given up as soon after many short reigns as after none. */
    FORGET_SHORT_REIGNS,
    /** The operator takes a member that was told to become primary for a replica. */
    PROMOTING_IS_REPLICA,
    /** Commits wait for one city fewer than they must. */
    ONE_RECEIPT_TOO_FEW,
    /** A city says that it receives nothing more before Patroni can have seen to that. Random faults hardly ever show it: UnseenSealTest does. */
    SEAL_UNSEEN,
    /** One city fewer than must be sealed is enough. */
    ONE_SEAL_TOO_FEW,
    /** Another member of the primary's city may be promoted, whatever it lacks. Random faults hardly ever show it: LaggingMemberTest does. */
    ANY_MEMBER_LEADS,
    /** Nobody sees a second standby under a name that commits wait for. Random faults give no two one name: NamesakeHistoriesTest does. */
    NAMESAKE_UNSEEN,
    /** A standby city in which Patroni chooses nobody is left to itself. */
    NO_LEADER_NAMED,
    /** A member that doesn't start after a move is left to Patroni. */
    NO_MEMBER_CLONED,
    /** A city that streams from a replica of the primary's city is left there. */
    NO_REPLICA_RESTARTED,
    /** A transaction compares the epoch's record as it is known by then, not as it was decided from. */
    COMPARE_NEWER_RECORD,
    /** What a restarted standby has replayed is taken for all that it has. RestartedDatabaseTest shows it. */
    REPLAYED_IS_RECEIVED,
    /** An old primary is trusted by its name, whatever volume it runs on. RestartedDatabaseTest shows it. */
    OLDER_VOLUME_TRUSTED,
    /** Commits are taken to wait because the configuration says so. SwitchedOffTest shows it. */
    CONFIGURATION_BELIEVED,
    /** Each city counts the cities of its own policy. CityChangeHistoriesTest shows it. */
    CITIES_OF_OWN_POLICY,
    /** What was proved of the commits outlasts a change of the cities. CityChangeHistoriesTest shows it. */
    PROOF_OUTLASTS_CITIES,
    /** A city with diverged WAL follows while commits wait for it. TwoCitiesTest shows it. */
    DIVERGED_STANDBY_COUNTED,
    /** Data is rewound and deleted whatever the policy says, and without a copy. */
    NO_DISCARD_GATE,

    /** No launcher stops a primary: only the engine's lock is refused. */
    NO_AGENT,
    /** The agent goes by the API server's last verdict, however old that is. */
    AGENT_WITHOUT_TIMEOUT,
    /** Commits stop waiting, and the quorum's record goes on saying that they wait. TwoCitiesTest shows it. */
    DEGRADE_UNRECORDED,
    /** The other cities count the fence grace although the primary city has recorded that its fence doesn't work. */
    BROKEN_FENCE_TRUSTED,
    /** A primary without the quorum acknowledges writes until its permit expires. */
    NO_RPO_LIMIT,
    /** A candidate may lag by the whole RPO, whatever the primary wrote after its last renewal. */
    WHOLE_RPO_FOR_LAG,
    /** A change doesn't wake the control loop, which rests until its own time has come. */
    FORGET_WAKE_UP,
    /** The agent counts a permit's length from its own last request, not from the operator's. AgentFenceTest shows it. */
    DEADLINE_OUTLIVES_PERMIT,
    /** The other cities wait only for the stop margin, although a member that may lead runs without the launcher. AgentFenceTest shows it. */
    UNGUARDED_LEADER;

    boolean is(Mutant other) {
        return this == other;
    }

    /** Of the quorum whose ID the status has. */
    Optional<String> recalls(Optional<String> quorum) {
        return is(FORGET_QUORUM) ? Optional.empty() : quorum;
    }

    QuorumReading actsOn(QuorumReading decidedFrom, QuorumReading now) {
        return is(COMPARE_NEWER_RECORD) ? now : decidedFrom;
    }

    Optional<Boolean> sealed(boolean ended) {
        return switch (this) {
            case NO_SEAL -> Optional.of(ended);
            case RELEASE_UNSEALED -> Optional.of(true);
            default -> Optional.empty();
        };
    }

    Snapshot sees(Snapshot s) {
        if (is(NO_RPO_LIMIT)) {
            return new Altered(s).with(QuorumSilence.NONE).snapshot();
        }
        if (!(s.quorum() instanceof Quorum.Reachable q) || q.epoch().isEmpty()) {
            return s;
        }
        EpochRecord e = q.epoch().get();
        return switch (this) {
            case FORGET_WINS ->
                with(
                        s,
                        q,
                        e.renewed(
                                e.timeline(),
                                e.position(),
                                e.floor(),
                                e.fenceGrace(),
                                e.lease(),
                                new TimelineHistory(e.timelines().branches(), List.of())));
            case CITIES_OF_OWN_POLICY ->
                new Altered(s)
                        .with(Altered.among(s.estate(), s.estate().declared().cities()))
                        .snapshot();
            case DIVERGED_STANDBY_COUNTED ->
                e.city().equals(s.self()) || s.permit().epoch() >= e.epoch()
                        ? s
                        : with(s, q, e.received(without(e.syncStandbys(), s.self())));
            case BROKEN_FENCE_TRUSTED -> with(s, q, e.with(e.conditions().stopped()));
            case WHOLE_RPO_FOR_LAG -> with(s, q, e.with(e.conditions().withFloorAtMost(Lsn.ZERO)));
            case OLDER_VOLUME_TRUSTED -> Altered.trustingOldPrimary(s, q, e);
            case TRUST_OLD_BEACONS -> with(s, q, e, q.setBack() ? q.view() : Quorum.View.CURRENT);
            case UNGUARDED_LEADER ->
                with(
                        s,
                        q,
                        e.renewed(
                                        e.timeline(),
                                        e.position(),
                                        e.floor(),
                                        s.estate().timing().stopMargin(),
                                        e.lease(),
                                        e.timelines())
                                .with(e.conditions().stopped()));
            case SKIP_GRACE ->
                with(
                        s,
                        q,
                        e.renewed(e.timeline(), e.position(), e.floor(), Duration.ZERO, Duration.ZERO, e.timelines()));
            case SWITCH_BEFORE_CAUGHT_UP ->
                e.successor().isPresent() && q.holder().isEmpty()
                        ? with(
                                s,
                                q,
                                e.renewed(e.timeline(), Lsn.ZERO, Lsn.ZERO, e.fenceGrace(), e.lease(), e.timelines())
                                        .with(FailoverConditions.NONE))
                        : s;
            case FORGET_LINEAGE ->
                with(s, q, e.renewed(0, e.position(), e.floor(), e.fenceGrace(), e.lease(), TimelineHistory.UNKNOWN));
            case IGNORE_RECOVERY_POINT ->
                with(
                        s,
                        q,
                        e.renewed(e.timeline(), e.position(), Lsn.ZERO, e.fenceGrace(), e.lease(), e.timelines())
                                .with(e.conditions().withFloorAtMost(Lsn.ZERO)));
            case FORGET_SHORT_REIGNS ->
                with(
                        s,
                        q,
                        new EpochRecord(
                                e.epoch(),
                                e.city(),
                                e.systemIdentifier(),
                                e.timeline(),
                                e.position(),
                                e.floor(),
                                e.fenceGrace(),
                                e.lease(),
                                e.handover(),
                                e.since(),
                                e.retired(),
                                e.timelines(),
                                e.down(),
                                0,
                                SyncStandbySet.NONE,
                                FailoverConditions.NONE));
            case ONE_SEAL_TOO_FEW ->
                q.heartbeats().values().stream()
                        .filter(b -> b.receiverStopped().isEmpty() && !b.city().equals(e.city()))
                        .findFirst()
                        .filter(_ -> e.syncStandbys().suspected())
                        .map(b -> with(s, q, e.received(without(e.syncStandbys(), b.city()))))
                        .orElse(s);
            default -> s;
        };
    }

    private static SyncStandbySet without(SyncStandbySet syncStandbys, City city) {
        Map<City, Set<String>> members = new HashMap<>(syncStandbys.members());
        members.put(city, Set.of());
        return new SyncStandbySet(syncStandbys.waits(), members, syncStandbys.suspicions(), syncStandbys.suspected());
    }

    private static boolean switching(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                && q.holds(s.self())
                && q.epoch().flatMap(EpochRecord::successor).isPresent();
    }

    private static Snapshot with(Snapshot s, Quorum.Reachable q, EpochRecord record) {
        return with(s, q, record, q.view());
    }

    private static Snapshot with(Snapshot s, Quorum.Reachable q, EpochRecord record, Quorum.View view) {
        return new Altered(s)
                .with(new Quorum.Reachable(
                        q.holder(),
                        Optional.of(record),
                        q.heartbeats(),
                        q.holderGoneFor(),
                        q.lastRenewalSeen(),
                        view,
                        q.reportable()))
                .snapshot();
    }

    FailoverDecision decides(Snapshot s, FailoverDecision d) {
        return switch (this) {
            case RELEASE_BEFORE_FENCED ->
                d instanceof FailoverDecision.Hold h
                                && h.reason() == Reason.FENCING
                                && s.quorum() instanceof Quorum.Reachable q
                                && q.holder()
                                        .filter(x -> x.city().equals(s.self()))
                                        .isPresent()
                        ? new FailoverDecision.Release(s.permit().epoch(), Reason.PERMIT_ENDED, "")
                        : d;
            case STANDBY_BEFORE_RECOVERY ->
                !switching(s) || !(d instanceof FailoverDecision.Hold)
                        ? d
                        : s.permit() instanceof Permit.Primary p && p.endedAt(s.now())
                                ? new FailoverDecision.MarkStandby(s.permit().epoch(), Reason.SWITCHING, "")
                                : new FailoverDecision.StepDown(s.permit().epoch(), Reason.SWITCHING, "");
            case KEEP_FORK ->
                (d instanceof FailoverDecision.AwaitDiscard waiting ? waiting.held() : d)
                                        instanceof FailoverDecision.Reclone r
                                && s.quorum() instanceof Quorum.Reachable q
                                && q.holder().isPresent()
                        ? new FailoverDecision.Follow(
                                q.holder().get().city(),
                                s.estate().upstreams().get(q.holder().get().city()),
                                s.slot(),
                                r.epoch(),
                                r.divergence(),
                                Reason.REJOINING,
                                "")
                        : d;
            case DEGRADE_UNRECORDED ->
                d instanceof FailoverDecision.RecordSyncStandbys record
                                && !record.syncStandbys().waits()
                                && s.quorum() instanceof Quorum.Reachable q
                                && q.epoch()
                                        .filter(last -> last.syncStandbys().waits())
                                        .isPresent()
                        ? new FailoverDecision.SetSyncStandbyNames(Optional.empty(), Reason.COMMITS_AWAITED, "")
                        : d;
            case PROOF_OUTLASTS_CITIES ->
                d instanceof FailoverDecision.RecordCities change
                        ? new FailoverDecision.RecordCities(
                                change.epoch(),
                                change.places(),
                                s.wonLast().orElseThrow().syncStandbys(),
                                change.reason(),
                                "")
                        : d;
            case ANYONE_CONTENDS ->
                d instanceof FailoverDecision.Hold h
                                && h.reason() == Reason.YIELDING
                                && s.quorum() instanceof Quorum.Reachable q
                                && q.epoch().isPresent()
                        ? new FailoverDecision.AcquireEpoch(q.epoch().get().epoch() + 1, Reason.HOLDER_LOST, "")
                        : d;
            case RELEASE_WITHOUT_DEMOTION, RELEASE_UNSEALED ->
                d instanceof FailoverDecision.Demote m
                        ? new FailoverDecision.Release(m.epoch(), Reason.SWITCHING, "")
                        : d;
            default -> d;
        };
    }

    Sessions.Proof believes(Sessions.Proof proof, Process process) {
        return switch (this) {
            case PERMIT_FROM_ANSWER -> new Sessions.Proof(proof.lease(), process.now(), process.nanoTime());
            case PERMIT_WITHOUT_MARGIN ->
                new Sessions.Proof(proof.lease(), proof.sentAt().plusSeconds(2), proof.sentNanos());
            default -> proof;
        };
    }

    Txn sends(Txn txn) {
        return switch (this) {
            case NO_EPOCH_COMPARE -> without(txn, Replica.KEY.epochKey());
            case NO_HOLDER_COMPARE -> without(txn, Replica.KEY.holderKey());
            default -> txn;
        };
    }

    private static Txn without(Txn txn, String key) {
        Stream<Compare> kept = txn.when().stream().filter(c -> !c.key().equals(key));
        return new Txn(kept.toList(), txn.then(), txn.otherwise());
    }
}
