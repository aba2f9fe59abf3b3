package dev.siaga.primacy;

import static dev.siaga.primacy.Outcome.DONE;
import static dev.siaga.primacy.Outcome.doneIf;

import dev.siaga.engine.Engines;
import dev.siaga.engine.Order;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.QuorumReading;
import dev.siaga.pooler.SwitchoverPause;
import dev.siaga.primacy.Outcome.Blocked;
import dev.siaga.quorum.Moves;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Divergence;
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
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.WaitOrder;
import dev.siaga.rules.failover.standby.DiscardGate;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;

/**
 * Carries a decision out, in the order that keeps a single writer. A promotion takes the epoch, then the permit, and then
 * orders the engine; a demotion goes the other way. Every step is safe to repeat.
 */
@Singleton
class DecisionExecutor {
    private static final String ANOTHER_WROTE = "the permit was written by another replica at the same time";

    private final EpochTransactions primacy;
    private final StandingBy standingBy;
    private final Engines engines;
    private final Moves moves;
    private final SwitchoverPause poolers;
    private final LossReport loss;

    DecisionExecutor(
            EpochTransactions primacy, StandingBy standingBy, Engines engines, Moves moves, SwitchoverPause poolers) {
        this.poolers = poolers;
        this.primacy = primacy;
        this.standingBy = standingBy;
        this.engines = engines;
        this.moves = moves;
        this.loss = new LossReport(engines, moves);
    }

    /** @param basis what the quorum had said before the decision was made: another thread may have read on since */
    Outcome execute(EstateState estate, QuorumReading basis, FailoverDecision decision) {
        return switch (decision) {
            case FailoverDecision.Hold h -> whileWaiting(estate, h.orders());
            case FailoverDecision.AwaitFence a -> whileWaiting(estate, a.orders());
            case AcquireEpoch c ->
                doneIf(
                        primacy.acquire(estate, basis, c.epoch(), c.reason().word()),
                        "the epoch could not be won: another city may have it");
            case Promote p -> promote(estate, p);
            case Serve s -> {
                serving(estate, s.epoch());
                yield DONE;
            }
            case FailoverDecision.CloseWrites c -> {
                serving(estate, c.epoch());
                yield order(estate, new Order.CloseWrites(c.epoch()));
            }
            case FailoverDecision.OpenWrites _ -> order(estate, new Order.OpenWrites());
            case Demote d -> demote(estate, d);
            case RecordSwitchoverId n ->
                doneIf(
                        primacy.recordSwitchover(
                                estate,
                                n.epoch(),
                                Optional.of(new EpochRecord.Handover(
                                        n.to(), n.id(), estate.clock().now(), false))),
                        "the quorum did not take the note");
            case AbortSwitchover c -> callOff(estate, c.epoch());
            case StepDown s -> stepDown(estate, s);
            case FailoverDecision.RecordStopped r ->
                doneIf(primacy.recordStopped(estate, basis, r.epoch()), "the quorum did not record the confirmation");
            case FailoverDecision.DeleteUnfencedPods e ->
                order(estate, new Order.DeletePods(e.members(), e.startedBefore()));
            case Release r ->
                doneIf(primacy.release(estate, r.epoch(), r.fenced()), "the quorum did not take the key back");
            case Follow f -> follow(estate, basis, f);
            case FailoverDecision.Reclone r -> reclone(estate, r);
            case FailoverDecision.BootstrapStandby _ -> order(estate, new Order.Bootstrap());
            case FailoverDecision.SetSyncStandbyNames a -> {
                serving(estate, estate.permit().epoch());
                // The checkpoint comes first: commits are slower while they wait for the target of a switchover.
                Outcome checkpoint = a.reason() == Reason.SWITCHING ? order(estate, new Order.Checkpoint()) : DONE;
                yield checkpoint.then(() -> order(estate, new Order.SetSyncStandbyNames(a.names())));
            }
            case FailoverDecision.RecordSyncStandbys w -> {
                serving(estate, w.epoch());
                yield doneIf(
                        primacy.recordSyncStandbys(estate, basis, w.epoch(), w.syncStandbys()),
                        "the quorum did not take it: the epoch's record has changed meanwhile");
            }
            case FailoverDecision.RecordCities c ->
                doneIf(
                        primacy.recordCities(estate, basis, c),
                        "the quorum did not take it: the epoch's record has changed meanwhile");
            case FailoverDecision.StopReceiving r
            when r.reason() == Reason.UPSTREAM_DOWN -> order(estate, new Order.Disconnect());
            case FailoverDecision.StopReceiving r when r.reason() == Reason.FENCING -> restartInRecovery(estate);
            case FailoverDecision.StopReceiving r
            when r.reason() == Reason.REJOINING && followsSinceLastPoll(estate) ->
                new Blocked("this city has been configured to follow since the last poll");
            // Only a standby leader can show that it has stopped, and a city without one must follow all the same.
            case FailoverDecision.StopReceiving r
            when r.reason() == Reason.REJOINING
                    && estate.observation().running(Member.Role.STANDBY_LEADER).isEmpty() ->
                order(estate, new Order.Disconnect());
            case FailoverDecision.StopReceiving _ ->
                order(estate, new Order.StopWalReceiver())
                        .then(() -> doneIf(pollShowsStop(estate), "no poll has shown yet that it receives nothing"));
            case FailoverDecision.ReportFinalLsn _ ->
                doneIf(primacy.sendHeartbeat(estate), "the quorum did not take what this city says");
            case FailoverDecision.ChooseStandbyLeader n -> order(estate, new Order.ChooseStandbyLeader(n.member()));
            case FailoverDecision.Reinitialize r ->
                order(
                        estate,
                        new Order.CloneReplica(
                                r.member(),
                                DiscardGate.keepsVolume(
                                        estate.snapshot(estate.clock().now()), r)));
            case FailoverDecision.AwaitDiscard a -> whileHeld(estate, a.held());
            case FailoverDecision.AllowRewind a -> order(estate, new Order.AllowRewind(a.id()));
            case FailoverDecision.Restart r -> order(estate, new Order.RestartReplica(r.member()));
            case MarkStandby m ->
                doneIf(
                        standingBy.markStandby(estate, m.epoch()),
                        "that waits until no member can be promoted any more, unless " + ANOTHER_WROTE);
        };
    }

    private Outcome order(EstateState estate, Order order) {
        return Outcome.of(engines.of(estate).execute(estate, order));
    }

    private Outcome recordLoss(EstateState estate, long epoch, Optional<Divergence> divergence) {
        return Outcome.of(loss.beforeRewind(estate, epoch, divergence));
    }

    /** An order that is blocked ends the list. */
    private Outcome whileWaiting(EstateState estate, List<WaitOrder> orders) {
        Outcome outcome = DONE;
        for (WaitOrder order : orders) {
            outcome = outcome.then(() -> execute(estate, order));
        }
        return outcome;
    }

    private Outcome execute(EstateState estate, WaitOrder order) {
        return switch (order) {
            case PUBLISH_PRIMARY -> order(estate, new Order.PublishPrimary());
            case RELEASE_LEADER_LOCK -> order(estate, new Order.ReleaseLeaderLock());
            case CONFIRM_SYNC_STANDBYS -> order(estate, new Order.ConfirmSyncStandbyNames());
            case DISCONNECT -> order(estate, new Order.Disconnect());
            case REPORT_LOSS -> {
                loss.afterwards(estate);
                yield DONE;
            }
        };
    }

    /** A permit that has expired is closed too: a member whose clock is behind could still renew its lock. */
    private Outcome stepDown(EstateState estate, StepDown decision) {
        boolean expired = estate.permit() instanceof Permit.Primary permit
                && permit.endedAt(estate.clock().now());
        boolean ended =
                expired ? standingBy.mayTurn(estate) : standingBy.stepDown(estate, decision.epoch(), decision.reason());
        return doneIf(ended, ANOTHER_WROTE).then(() -> order(estate, new Order.StopPrimary()));
    }

    private Outcome restartInRecovery(EstateState estate) {
        estate.members().resetPrimaryTimer(); // the old primary has its time to start from now on
        return doneIf(standingBy.mayTurn(estate), ANOTHER_WROTE).then(() -> order(estate, new Order.Disconnect()));
    }

    /** The city's position counts only when a poll shows that it receives nothing. Writes wait for that, so it polls at once. */
    private boolean pollShowsStop(EstateState estate) {
        engines.of(estate).poll(estate);
        return estate.snapshot(estate.clock().now()).streams().stoppedReceiver().isPresent();
    }

    private static boolean followsSinceLastPoll(EstateState estate) {
        return estate.observation().receivesNothing() && !estate.replication().silent(estate.observation());
    }

    private void serving(EstateState estate, long epoch) {
        moves.complete(estate, epoch);
        order(estate, new Order.PublishPrimary());
    }

    private Outcome follow(EstateState estate, QuorumReading basis, Follow f) {
        f.divergence().ifPresent(estate.replication().stalls()::turns);
        return recordLoss(estate, f.epoch(), f.divergence())
                .then(() -> doneIf(standingBy.mayTurn(estate), ANOTHER_WROTE))
                .then(() ->
                        estate.permit() instanceof Permit.Recloning begun ? deleteBeforeFollowing(estate, begun) : DONE)
                .then(() -> takeBack(estate, basis))
                .then(() -> beginRewinds(estate))
                .then(() -> standBehind(estate, f.upstream(), f.slot()));
    }

    private Outcome beginRewinds(EstateState estate) {
        var members = Discard.toRewindOnOrder(estate.snapshot(estate.clock().now()));
        return members.isEmpty() ? DONE : Outcome.of(engines.of(estate).beginRewinds(estate, members));
    }

    /** A member that followed the new primary would overwrite the WAL on a volume that is to be retained. */
    private Outcome deleteBeforeFollowing(EstateState estate, Permit.Recloning begun) {
        return estate.observation().receivesNothing()
                ? order(estate, new Order.DeleteData(begun.until()))
                : order(estate, new Order.Disconnect())
                        .then(() -> new Blocked("its members stop receiving before they are deleted"));
    }

    /** Whoever is asked to approve wants to know how much would be lost. */
    private Outcome whileHeld(EstateState estate, FailoverDecision held) {
        if (estate.reading().heldBy(estate.self()).isPresent()) {
            serving(estate, estate.permit().epoch());
        }
        return switch (held) {
            case Follow f -> recordLoss(estate, f.epoch(), f.divergence());
            case FailoverDecision.Reclone r -> recordLoss(estate, r.epoch(), r.divergence());
            default -> DONE;
        };
    }

    /** First nobody may hold the lock. The next decisions delete the data, and have the city follow the new primary. */
    private Outcome reclone(EstateState estate, FailoverDecision.Reclone r) {
        boolean begun = estate.permit() instanceof Permit.Recloning;
        Outcome outcome = recordLoss(estate, r.epoch(), r.divergence())
                .then(() -> doneIf(standingBy.reclone(estate, r), ANOTHER_WROTE));
        if (!outcome.isDone() || !begun) {
            return outcome;
        }
        return order(estate, new Order.DeleteData(r.olderThan()))
                .then(() -> order(estate, new Order.ResetCluster()))
                .then(() -> doneIf(standingBy.recloned(estate, r.epoch()), ANOTHER_WROTE));
    }

    /** First the quorum knows of the move, then the API server, and only then the database stops: so nobody has to wait for either while no city writes. */
    private Outcome demote(EstateState estate, Demote d) {
        Optional<EpochRecord.Handover> known =
                estate.reading().epoch().flatMap(EpochRecord::handover).filter(EpochRecord.Handover::open);
        if (known.isEmpty()) {
            EpochRecord.Handover move =
                    new EpochRecord.Handover(d.to(), d.id(), estate.clock().now(), true);
            return order(estate, new Order.Checkpoint())
                    .then(() -> doneIf(
                            primacy.recordSwitchover(estate, d.epoch(), Optional.of(move)),
                            "the quorum did not record the switchover"));
        }
        // A faulty admission policy may ignore that mark in the permit. Then the permit has to end first.
        boolean stays = standingBy.willStay(estate, d.epoch(), known.get().at());
        if (!stays && estate.guard().fault().isEmpty()) {
            return DONE;
        }
        poolers.begin(estate, known.get());
        Outcome outcome = standBehind(estate, d.upstream(), estate.local().slot());
        engines.of(estate).poll(estate); // while the primary still runs, so that it is known why it stops
        return outcome;
    }

    private Outcome callOff(EstateState estate, long epoch) {
        if (!primacy.recordSwitchover(estate, epoch, Optional.empty())) {
            return new Blocked("the quorum did not record the end of the switchover");
        }
        standingBy.mayLeave(estate, epoch);
        estate.members().resetPrimaryTimer(); // a database that took long to stop has its time to start again
        return order(estate, new Order.Promote());
    }

    private Outcome standBehind(EstateState estate, Estate.Upstream upstream, Optional<String> slot) {
        estate.replication().listens();
        Outcome outcome = order(estate, new Order.Follow(upstream, slot));
        estate.replication().listens(); // a poll in between may have shown the configuration as it was before
        return outcome;
    }

    private Outcome promote(EstateState estate, Promote decision) {
        if (!primacy.writePermit(estate, decision.epoch())) {
            return new Blocked("the permit could not be written under epoch " + decision.epoch());
        }
        if (estate.observation().standsBy()) {
            return order(estate, new Order.Promote());
        }
        return order(estate, new Order.PublishPrimary());
    }

    /**
     * Comes before a city follows another one again. If a suspicion has come since that was decided, a heartbeat may have
     * answered it already, and another city may win by that answer. Then this one must go on receiving nothing.
     */
    private static Outcome takeBack(EstateState estate, QuorumReading basis) {
        estate.replication().listens(); // first, so that no heartbeat answers a suspicion that comes later
        Optional<Suspicion> now = suspicion(estate.reading());
        return doneIf(now.isEmpty() || now.equals(suspicion(basis)), "the primary city has been suspected meanwhile");
    }

    private record Suspicion(long epoch, int number) {}

    private static Optional<Suspicion> suspicion(QuorumReading reading) {
        return reading.epoch()
                .filter(last -> last.syncStandbys().suspected())
                .map(last -> new Suspicion(last.epoch(), last.syncStandbys().suspicions()));
    }
}
