package dev.siaga.primacy;

import dev.siaga.engine.Engine;
import dev.siaga.engine.Order;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.QuorumReading;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AbortSwitchover;
import dev.siaga.rules.failover.model.FailoverDecision.AcquireEpoch;
import dev.siaga.rules.failover.model.FailoverDecision.Demote;
import dev.siaga.rules.failover.model.FailoverDecision.Follow;
import dev.siaga.rules.failover.model.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.model.FailoverDecision.Promote;
import dev.siaga.rules.failover.model.FailoverDecision.RecordSwitchoverId;
import dev.siaga.rules.failover.model.FailoverDecision.Release;
import dev.siaga.rules.failover.model.FailoverDecision.Serve;
import dev.siaga.rules.failover.model.FailoverDecision.StepDown;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.WaitOrder;
import dev.siaga.rules.failover.standby.DiscardGate;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Carries a decision out, in the order that keeps one writer: the epoch, then the permit, then the engine; and the other way round on the way
 * down. Answers what stood in the way; every act is tried again by the next decision.
 */
@Singleton
class DecisionExecutor {
    private static final String ANOTHER_WROTE = "the permit was written by another replica at the same time";

    private final EpochTransactions primacy;
    private final StandingBy standingBy;
    private final Engine engine;
    private final Moves moves;
    private final LossReport loss;

    DecisionExecutor(EpochTransactions primacy, StandingBy standingBy, Engine engine, Moves moves) {
        this.primacy = primacy;
        this.standingBy = standingBy;
        this.engine = engine;
        this.moves = moves;
        this.loss = new LossReport(engine, moves);
    }

    /** @param basis what the quorum had said before the decision was made: another thread may have read on since */
    Optional<String> perform(EstateState estate, QuorumReading basis, FailoverDecision decision) {
        return switch (decision) {
            case FailoverDecision.Hold h -> whileWaiting(estate, h.orders());
            case FailoverDecision.AwaitFence a -> whileWaiting(estate, a.orders());
            case AcquireEpoch c ->
                unless(
                        primacy.acquire(estate, basis, c.epoch(), c.reason().word()),
                        "the epoch could not be won: another city may have it");
            case Promote p -> promote(estate, p);
            case Serve s -> {
                serving(estate, s.epoch());
                yield Optional.empty();
            }
            case FailoverDecision.CloseWrites c -> {
                serving(estate, c.epoch());
                yield engine.execute(estate, new Order.CloseWrites(c.epoch()));
            }
            case FailoverDecision.OpenWrites _ -> engine.execute(estate, new Order.OpenWrites());
            case Demote d -> demote(estate, d);
            case RecordSwitchoverId n ->
                unless(
                        primacy.recordSwitchover(
                                estate,
                                n.epoch(),
                                Optional.of(new EpochRecord.Handover(
                                        n.to(), n.id(), estate.clock().now(), false))),
                        "the quorum did not take the note");
            case AbortSwitchover c -> callOff(estate, c.epoch());
            case StepDown s -> stepDown(estate, s);
            case FailoverDecision.RecordStopped r ->
                unless(primacy.recordStopped(estate, basis, r.epoch()), "the quorum did not record the confirmation");
            case FailoverDecision.DeleteUnfencedPods e ->
                engine.execute(estate, new Order.DeletePods(e.members(), e.startedBefore()));
            case Release r ->
                unless(primacy.release(estate, r.epoch(), r.fenced()), "the quorum did not take the key back");
            case Follow f -> follow(estate, basis, f);
            case FailoverDecision.Reclone r -> reclone(estate, r);
            case FailoverDecision.BootstrapStandby _ -> engine.execute(estate, new Order.Bootstrap());
            case FailoverDecision.SetSyncStandbyNames a -> {
                serving(estate, estate.permit().epoch());
                // The checkpoint comes first: commits are slower while they wait for the target of a switchover.
                Optional<String> checkpoint = a.reason() == Reason.SWITCHING
                        ? engine.execute(estate, new Order.Checkpoint())
                        : Optional.empty();
                yield checkpoint.or(() -> engine.execute(estate, new Order.SetSyncStandbyNames(a.names())));
            }
            case FailoverDecision.RecordSyncStandbys w -> {
                serving(estate, w.epoch());
                yield unless(
                        primacy.recordSyncStandbys(estate, basis, w.epoch(), w.syncStandbys()),
                        "the quorum did not take it: the epoch's record has changed meanwhile");
            }
            case FailoverDecision.StopReceiving r
            when r.reason() == Reason.UPSTREAM_DOWN -> engine.execute(estate, new Order.Disconnect());
            case FailoverDecision.StopReceiving r when r.reason() == Reason.FENCING -> restartInRecovery(estate);
            case FailoverDecision.StopReceiving r
            when r.reason() == Reason.REJOINING && followsSinceLastPoll(estate) ->
                Optional.of("this city has been configured to follow since the last poll");
            case FailoverDecision.StopReceiving _ ->
                engine.execute(estate, new Order.StopWalReceiver())
                        .or(() -> unless(shown(estate), "no poll has shown yet that it receives nothing"));
            case FailoverDecision.ReportFinalLsn _ ->
                unless(primacy.sendHeartbeat(estate), "the quorum did not take what this city says");
            case FailoverDecision.ChooseStandbyLeader n ->
                engine.execute(estate, new Order.ChooseStandbyLeader(n.member()));
            case FailoverDecision.Reinitialize r ->
                engine.execute(
                        estate,
                        new Order.CloneReplica(
                                r.member(),
                                DiscardGate.keepsVolume(
                                        estate.snapshot(estate.clock().now()), r)));
            case FailoverDecision.AwaitDiscard a -> whileHeld(estate, a.held());
            case FailoverDecision.AllowRewind a -> engine.execute(estate, new Order.AllowRewind(a.id()));
            case FailoverDecision.Restart r -> engine.execute(estate, new Order.RestartReplica(r.member()));
            case MarkStandby m ->
                unless(
                        standingBy.markStandby(estate, m.epoch()),
                        "that waits until no member can be promoted any more, unless " + ANOTHER_WROTE);
        };
    }

    /** An order that is blocked ends the list. */
    private Optional<String> whileWaiting(EstateState estate, List<WaitOrder> orders) {
        Optional<String> obstacle = Optional.empty();
        for (WaitOrder order : orders) {
            obstacle = obstacle.or(() -> execute(estate, order));
        }
        return obstacle;
    }

    private Optional<String> execute(EstateState estate, WaitOrder order) {
        return switch (order) {
            case PUBLISH_PRIMARY -> engine.execute(estate, new Order.PublishPrimary());
            case RELEASE_LEADER_LOCK -> engine.execute(estate, new Order.ReleaseLeaderLock());
            case CONFIRM_SYNC_STANDBYS -> engine.execute(estate, new Order.ConfirmSyncStandbyNames());
            case DISCONNECT -> engine.execute(estate, new Order.Disconnect());
            case REPORT_LOSS -> {
                loss.afterwards(estate);
                yield Optional.empty();
            }
        };
    }

    /** A permit that has expired is closed too: a member whose clock is behind could still renew its lock. */
    private Optional<String> stepDown(EstateState estate, StepDown decision) {
        boolean expired = estate.permit() instanceof Permit.Primary permit
                && permit.endedAt(estate.clock().now());
        boolean ended =
                expired ? standingBy.mayTurn(estate) : standingBy.stepDown(estate, decision.epoch(), decision.reason());
        return unless(ended, ANOTHER_WROTE).or(() -> engine.execute(estate, new Order.StopPrimary()));
    }

    private Optional<String> restartInRecovery(EstateState estate) {
        estate.members().primaryMissing(true); // the old primary has its time to start from now on
        return unless(standingBy.mayTurn(estate), ANOTHER_WROTE)
                .or(() -> engine.execute(estate, new Order.Disconnect()));
    }

    /** What this city has counts as it is seen once nothing more comes. Writes wait for that: so nobody waits for the next look. */
    private boolean shown(EstateState estate) {
        engine.poll(estate);
        return estate.snapshot(estate.clock().now()).streams().stoppedReceiver().isPresent();
    }

    private static boolean followsSinceLastPoll(EstateState estate) {
        return estate.observation().receivesNothing() && !estate.replication().silent(estate.observation());
    }

    private void serving(EstateState estate, long epoch) {
        moves.complete(estate, epoch);
        engine.execute(estate, new Order.PublishPrimary());
    }

    private Optional<String> follow(EstateState estate, QuorumReading basis, Follow f) {
        f.divergence().ifPresent(estate.replication().stalls()::turns);
        return loss.beforeRewind(estate, f.epoch(), f.divergence())
                .or(() -> unless(standingBy.mayTurn(estate), ANOTHER_WROTE))
                .or(() -> estate.permit() instanceof Permit.Recloning begun
                        ? deleteBeforeFollowing(estate, begun)
                        : Optional.empty())
                .or(() -> takeBack(estate, basis))
                .or(() -> standBehind(estate, f.upstream(), f.slot()));
    }

    /** A member that followed the new primary would overwrite the WAL on a volume that is to be retained. */
    private Optional<String> deleteBeforeFollowing(EstateState estate, Permit.Recloning begun) {
        return estate.observation().receivesNothing()
                ? engine.execute(estate, new Order.DeleteData(begun.until()))
                : engine.execute(estate, new Order.Disconnect())
                        .or(() -> Optional.of("its members stop receiving before they are deleted"));
    }

    /** Whoever is asked to approve wants to know how much would be lost. */
    private Optional<String> whileHeld(EstateState estate, FailoverDecision held) {
        if (estate.reading().heldBy(estate.self()).isPresent()) {
            serving(estate, estate.permit().epoch());
        }
        return switch (held) {
            case Follow f -> loss.beforeRewind(estate, f.epoch(), f.divergence());
            case FailoverDecision.Reclone r -> loss.beforeRewind(estate, r.epoch(), r.divergence());
            default -> Optional.empty();
        };
    }

    /** First nobody may hold the lock. The next decisions delete the data, and have the city follow the new primary. */
    private Optional<String> reclone(EstateState estate, FailoverDecision.Reclone r) {
        boolean begun = estate.permit() instanceof Permit.Recloning;
        Optional<String> obstacle = loss.beforeRewind(estate, r.epoch(), r.divergence())
                .or(() -> unless(standingBy.reclone(estate, r), ANOTHER_WROTE));
        if (obstacle.isPresent() || !begun) {
            return obstacle;
        }
        return engine.execute(estate, new Order.DeleteData(r.olderThan()))
                .or(() -> engine.execute(estate, new Order.ResetCluster()))
                .or(() -> unless(standingBy.recloned(estate, r.epoch()), ANOTHER_WROTE));
    }

    /** First the quorum knows of the move, then the API server, and only then the database stops: so nobody has to wait for either while no city writes. */
    private Optional<String> demote(EstateState estate, Demote d) {
        Optional<EpochRecord.Handover> known =
                estate.reading().epoch().flatMap(EpochRecord::handover).filter(EpochRecord.Handover::open);
        if (known.isEmpty()) {
            EpochRecord.Handover move =
                    new EpochRecord.Handover(d.to(), d.id(), estate.clock().now(), true);
            return engine.execute(estate, new Order.Checkpoint())
                    .or(() -> unless(
                            primacy.recordSwitchover(estate, d.epoch(), Optional.of(move)),
                            "the quorum did not record the switchover"));
        }
        // An admission policy that this operator may not put right doesn't know of that: the permit ends first, then.
        boolean stays = standingBy.willStay(estate, d.epoch(), known.get().at());
        if (!stays && estate.guard().fault().isEmpty()) {
            return Optional.empty();
        }
        Optional<String> obstacle =
                standBehind(estate, d.upstream(), estate.local().slot());
        engine.poll(estate); // while the primary still runs, so that it is known why it stops
        return obstacle;
    }

    private Optional<String> callOff(EstateState estate, long epoch) {
        if (!primacy.recordSwitchover(estate, epoch, Optional.empty())) {
            return Optional.of("the quorum did not record the end of the switchover");
        }
        standingBy.mayLeave(estate, epoch);
        estate.members().primaryMissing(true); // a database that took long to stop has its time to start again
        return engine.execute(estate, new Order.Promote());
    }

    private Optional<String> standBehind(EstateState estate, Estate.Upstream upstream, Optional<String> slot) {
        estate.replication().listens();
        Optional<String> obstacle = engine.execute(estate, new Order.Follow(upstream, slot));
        estate.replication().listens(); // a look in between may have shown the configuration as it was before
        return obstacle;
    }

    private Optional<String> promote(EstateState estate, Promote decision) {
        if (!primacy.writePermit(estate, decision.epoch())) {
            return Optional.of("the permit could not be written under epoch " + decision.epoch());
        }
        if (estate.observation().standsBy()) {
            return engine.execute(estate, new Order.Promote());
        }
        return engine.execute(estate, new Order.PublishPrimary());
    }

    private static Optional<String> unless(boolean done, String otherwise) {
        return done ? Optional.empty() : Optional.of(otherwise);
    }

    /**
     * Comes before a city follows another one again. If a suspicion has come since that was decided, a beacon may have
     * answered it already, and another city may win by that answer. Then this one must go on receiving nothing.
     */
    private static Optional<String> takeBack(EstateState estate, QuorumReading basis) {
        estate.replication().listens(); // first, so that no beacon answers a suspicion that comes later
        return suspicion(estate.reading())
                .filter(now -> !suspicion(basis).equals(Optional.of(now)))
                .map(_ -> "the primary city has been suspected meanwhile");
    }

    private record Suspicion(long epoch, int number) {}

    private static Optional<Suspicion> suspicion(QuorumReading reading) {
        return reading.epoch()
                .filter(last -> last.syncStandbys().suspected())
                .map(last -> new Suspicion(last.epoch(), last.syncStandbys().suspicions()));
    }
}
