package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Rules.first;
import static dev.siaga.rules.failover.Rules.only;

import dev.siaga.rules.failover.eligibility.Adoption;
import dev.siaga.rules.failover.eligibility.AnnouncedRestore;
import dev.siaga.rules.failover.eligibility.MajorUpgrade;
import dev.siaga.rules.failover.eligibility.OlderData;
import dev.siaga.rules.failover.eligibility.SystemIdMismatch;
import dev.siaga.rules.failover.fencing.BrokenFence;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum.Holder;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.standby.AfterRestore;
import dev.siaga.rules.failover.standby.AfterUpgrade;
import dev.siaga.rules.failover.standby.BrokenMember;
import dev.siaga.rules.failover.standby.CascadeRestart;
import dev.siaga.rules.failover.standby.DiscardGate;
import dev.siaga.rules.failover.standby.DivergedMember;
import dev.siaga.rules.failover.standby.FencedPrimary;
import dev.siaga.rules.failover.standby.Following;
import dev.siaga.rules.failover.standby.Rejoin;
import dev.siaga.rules.failover.standby.RemovedWal;
import dev.siaga.rules.failover.standby.StalledStart;
import dev.siaga.rules.failover.standby.StandbyLeader;
import dev.siaga.rules.failover.standby.StandbySlot;
import dev.siaga.rules.failover.standby.UpstreamDown;
import dev.siaga.rules.failover.switchover.FencedSwitchover;
import dev.siaga.rules.failover.switchover.ServicesDown;
import dev.siaga.rules.failover.switchover.Switchover;
import dev.siaga.rules.failover.sync.CommitsNotWaiting;
import dev.siaga.rules.failover.sync.DivergedStandby;
import dev.siaga.rules.failover.sync.DuplicateApplicationName;
import dev.siaga.rules.failover.sync.RpoLimit;
import dev.siaga.rules.failover.sync.SyncFailover;
import dev.siaga.rules.failover.sync.SyncStandbySelection;
import dev.siaga.rules.failover.sync.UnreachablePrimary;
import java.util.Optional;

/**
 * What a city does next. {@link CityState} says which state it is in, and this class lists the rules of each state.
 *
 * <p>The old primary is fenced <em>before</em> any city tries to win the next epoch. So each winner may be promoted at
 * once, the candidates are ranked by positions that no longer change, and the old primary may come back meanwhile.
 */
public final class FailoverDecider {
    private FailoverDecider() {}

    public static FailoverDecision decide(Snapshot s) {
        return evaluate(s).decision();
    }

    public static RuleResult evaluate(Snapshot s) {
        CityState state = CityState.of(s);
        // A frozen old primary would accept writes when it wakes. That comes first in every state.
        return Fence.deleteUnfencedPods(s)
                .map(decision -> new RuleResult(state, "delete-unfenced-pods", decision))
                // The state comes from the quorum's last answer, and a timeout would show the partition too late.
                .or(() -> RpoLimit.decide(s).map(decision -> new RuleResult(state, "limit-loss", decision)))
                .orElseGet(() -> rules(s, state).apply(state))
                // First, because the old primary must show its WAL before its city follows or is cloned.
                .filtered("restart-fenced-primary", decision -> FencedPrimary.insteadOf(s, decision))
                // No city replicates from a primary that hasn't shown the estate's database.
                .filtered("wait-for-estate-database", decision -> UpstreamDown.unlessRisked(s, decision))
                // Before the gate, so that a dry run makes no copies and asks for no approval.
                .filtered("pause-or-dry-run", decision -> PauseAndDryRunFilter.hold(s, decision))
                .filtered("approve-data-deletion", decision -> DiscardGate.apply(s, decision))
                // Last, because it replaces waits: also those that the two filters before it have made.
                .filtered("disconnect-from-lost-primary", decision -> UpstreamDown.insteadOf(s, decision));
    }

    public static Rules rules(Snapshot s, CityState state) {
        return switch (state) {
            case CityState.NoQuorum(var quorum) -> only("wait-for-quorum", () -> QuorumLoss.unreachable(quorum));
            case CityState.QuorumOutdated(var q) -> only("recover-quorum", () -> QuorumLoss.outdated(s, q));
            case CityState.Adopting(var q) -> only("adopt-running-primary", () -> Adoption.decide(s, q));
            case CityState.EpochAcquired(var q, var h) -> epochAcquired(s, q, h);
            case CityState.Promoting(var q, var h) -> promoting(s, q, h);
            case CityState.Primary(var q, var h) -> primary(s, q, h);
            case CityState.PrimaryDown(var q, var h) -> primaryDown(s, q, h);
            case CityState.SwitchingOver(var q, var _) ->
                protectData(s, q).otherwise("demote-primary", () -> Switchover.underway(s, q));
            case CityState.HandingOver(var q, var h) ->
                first("wait-for-final-lsn", () -> Switchover.awaitFinalLsn(s, q))
                        .otherwise("hand-over", () -> Switchover.handOver(h));
            case CityState.Fencing(var q, var h, var permit) -> fencing(s, q, h, permit);
            case CityState.Superseded(var h, var permit) -> only("end-permit", () -> Fence.endPermit(h, permit));
            case CityState.PrimarySuspected(var q, var last) ->
                only("sync-failover", () -> SyncFailover.decide(s, q, last).orElseThrow());
            case CityState.AwaitingFence(var q, var last) ->
                first("wait-for-confirmation", () -> BrokenFence.awaitConfirmation(s, q, last))
                        .otherwise("wait-for-fence", () -> Fence.await(s, last, q));
            case CityState.Electing(var q, var last) -> electing(s, q, last);
            case CityState.Detached(var q, var h) -> detached(s, q, h);
            case CityState.Rejoining(var q, var h) -> rejoining(s, q, h);
            case CityState.BecomingStandby(var q, var h) -> becomingStandby(s, q, h);
            case CityState.Standby(var q, var h) -> standby(s, q, h);
        };
    }

    /** A city must not get a permit that it couldn't be fenced by, so the checks of the fence come first. */
    private static Rules epochAcquired(Snapshot s, Reachable q, Holder h) {
        return first("wait-for-fence-check", () -> Promotion.awaitFenceCheck(s))
                .then("release-if-ineligible", () -> Promotion.releaseIfIneligible(s, h))
                .then("abort-switchover", () -> Switchover.abortWithoutPermit(q, h))
                .then("wait-for-all-cities", () -> QuorumLoss.awaitAllCities(q))
                .otherwise("write-permit", () -> Promotion.writePermit(h));
    }

    /** The first rules of every state with a valid permit: each moment of delay here can cost data. */
    private static Rules.Builder protectData(Snapshot s, Reachable q) {
        Optional<EpochRecord> record = q.holdersRecord().filter(_ -> s.observation() instanceof Observation.Observed);
        return first("step-down-if-other-database", () -> record.flatMap(r -> SystemIdMismatch.toStepDown(s, r)))
                .then("accept-restore", () -> record.flatMap(r -> AnnouncedRestore.decide(s, r)))
                .then("step-down-if-older-data", () -> record.flatMap(r -> OlderData.toStepDown(s, r)))
                .then("record-commits-not-waiting", () -> record.flatMap(r -> CommitsNotWaiting.toRecord(s, q, r)));
    }

    private static Rules promoting(Snapshot s, Reachable q, Holder h) {
        return protectData(s, q)
                .then("stop-promotion", () -> Promotion.stop(s, q, h))
                .then("wait-for-switchover-member", () -> Promotion.awaitHandedMember(s, q, h))
                .otherwise("promote", () -> Promotion.promote(s, h));
    }

    private static Rules primary(Snapshot s, Reachable q, Holder h) {
        Optional<EpochRecord> record = q.holdersRecord();
        return protectData(s, q)
                .then("accept-upgrade", () -> record.flatMap(r -> MajorUpgrade.toAccept(s, r)))
                // These four take one step each, so a switchover that waits must not delay them.
                .then("close-or-open-writes", () -> ServicesDown.writes(s, q, h))
                .then(
                        "record-duplicate-names",
                        () -> record.flatMap(r -> DuplicateApplicationName.toWriteDown(s, q, r)))
                .then("change-cities", () -> record.flatMap(r -> CityChange.toRecord(s, q, r)))
                .then("end-unintended-cascade", () -> CascadeRestart.decide(s, q))
                .then("step-down-if-unreachable", () -> record.flatMap(r -> UnreachablePrimary.toStepDown(s, q, r)))
                // A request of a human comes before a move that Siaga chooses.
                .then("start-switchover", () -> record.flatMap(r -> Switchover.requested(s, q, r)))
                .then("move-to-working-services", () -> record.flatMap(r -> ServicesDown.move(s, q, r)))
                // After both, because a switchover makes commits wait for its target alone.
                .then("select-sync-standbys", () -> record.flatMap(r -> SyncStandbySelection.serving(s, q, r)))
                // Repairs of single replicas are last: they can wait for a human, and writes don't depend on them.
                .then("allow-rewind", () -> DiscardGate.waitingRewind(s))
                .then("clone-broken-member", () -> BrokenMember.toClone(s, q))
                .then("clone-diverged-replica", () -> DivergedMember.ofReplica(s))
                .then("clone-replica-after-restore", () -> record.flatMap(r -> AfterRestore.ofReplica(s, r)))
                .then("clone-replica-without-wal", () -> RemovedWal.ofReplica(s, q))
                .otherwise("serve", () -> ServicesDown.serve(s, q, h));
    }

    /** A failover inside the city loses less than one between cities, so the engine gets its time first. */
    private static Rules primaryDown(Snapshot s, Reachable q, Holder h) {
        return protectData(s, q)
                .then("wait-for-local-failover", () -> LocalFailure.await(s, q))
                .otherwise("step-down", () -> LocalFailure.stepDown(s, q, h));
    }

    /** The epoch is released only after the fence is proved: other cities rely on that, and don't wait any longer. */
    private static Rules fencing(Snapshot s, Reachable q, Holder h, Permit.Primary permit) {
        return first("wait-until-read-only", () -> Fence.awaitReadOnly(s, permit))
                .then("release-unconfirmed", () -> BrokenFence.releaseUnconfirmed(s, q))
                .then("finish-switchover", () -> Switchover.finishAfterPermit(s, q, permit))
                .then("undo-switchover", () -> FencedSwitchover.undo(s, q, h))
                .otherwise("release-epoch", () -> Fence.release(h));
    }

    /** Old heartbeats could elect a city that has less. The target of a switchover goes before the ranking. */
    private static Rules electing(Snapshot s, Reachable q, EpochRecord last) {
        return first("wait-for-heartbeats", () -> Election.awaitHeartbeats(q))
                .then("elect-switchover-target", () -> Switchover.vacancy(s, q, last))
                .otherwise("elect-best-candidate", () -> Election.decide(s, q, last));
    }

    /** The three rules that protect this city's data come first: they need no answer from its members. */
    private static Rules detached(Snapshot s, Reachable q, Holder h) {
        return first("clone-after-upgrade", () -> AfterUpgrade.decide(s, q, h))
                .then("keep-other-database-apart", () -> SystemIdMismatch.keptApart(s, q, h))
                .then("stay-disconnected", () -> UpstreamDown.stayDisconnected(s, q))
                .otherwise("wait-for-configuration", () -> Following.awaitConfiguration(s, h));
    }

    /** Once the city follows, a fork can't be recognised any more. So everything that looks for one comes before. */
    private static Rules rejoining(Snapshot s, Reachable q, Holder h) {
        return first("disconnect-from-old-primary", () -> FencedPrimary.disconnectStandby(s, q, h))
                .then("wait-for-new-primary", () -> Following.awaitPrimary(s, q, h))
                .then("wait-until-not-synchronous", () -> DivergedStandby.awaitLeftOut(s, h))
                .then("clone-after-restore", () -> AfterRestore.ofCity(s, q, h))
                .then("clone-city-that-cannot-start", () -> StalledStart.toClone(s, q, h))
                .then("wait-for-old-primary", () -> Rejoin.obstacle(s, q))
                .then("clone-forked-city", () -> Rejoin.fork(s, q, h))
                .otherwise("follow", () -> Following.follow(s, q, h));
    }

    /** A standby permit never ends. So it is written last, when no member has a fork or can still accept writes. */
    private static Rules becomingStandby(Snapshot s, Reachable q, Holder h) {
        return first("clone-after-restore", () -> AfterRestore.ofCity(s, q, h))
                .then("check-for-fork", () -> Rejoin.unturned(s, q, h))
                .then("continue-clone", () -> Following.continueClone(s, h))
                .then("wait-until-in-recovery", () -> Following.awaitRecovery(s))
                .otherwise("mark-standby", () -> Following.markStandby(s, h));
    }

    private static Rules standby(Snapshot s, Reachable q, Holder h) {
        // To stream, a city needs data, then a leader, then its slot.
        return first("bootstrap-empty-city", () -> Rejoin.barren(s, h))
                .then("clone-diverged-city", () -> DivergedMember.ofCity(s, h))
                .then("choose-standby-leader", () -> StandbyLeader.missing(s))
                .then("use-replication-slot", () -> StandbySlot.change(s, h))
                // The city must be ready for a promotion before it repairs anything.
                .then("select-sync-standbys", () -> SyncStandbySelection.standingBy(s, q))
                .then("open-writes", () -> ServicesDown.leftClosed(s))
                .then("allow-rewind", () -> DiscardGate.waitingRewind(s))
                .then("clone-city-that-cannot-start", () -> StalledStart.afterFollowing(s, q, h))
                .then("clone-broken-member", () -> BrokenMember.toClone(s, q))
                .then("clone-diverged-replica", () -> DivergedMember.ofReplica(s))
                // A clone of the city includes its replicas.
                .then("clone-city-without-wal", () -> RemovedWal.ofCity(s, q, h))
                .then("clone-replica-without-wal", () -> RemovedWal.ofReplica(s, q))
                .otherwise("replicate", () -> Following.replicate(h));
    }
}
