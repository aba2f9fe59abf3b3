package dev.siaga.primacy;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PositionHistory;
import dev.siaga.estate.QuorumReading;
import dev.siaga.fence.Guard;
import dev.siaga.fence.Permits;
import dev.siaga.quorum.Moves;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.quorum.QuorumWrites;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.eligibility.AnnouncedRestore;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.failover.model.Timing;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The transactions that change an epoch at the quorum, and the first permit of an epoch. Each takes effect wholly or
 * not at all, and returns whether it did. Each is safe to repeat, also by two replicas at once.
 */
@Singleton
public class EpochTransactions {
    private final Etcd etcd;
    private final Sessions sessions;
    private final Permits permits;
    private final Guard guard;

    public EpochTransactions(Etcd etcd, Sessions sessions, Permits permits, Guard guard) {
        this.etcd = etcd;
        this.sessions = sessions;
        this.permits = permits;
        this.guard = guard;
    }

    /**
     * Tries to win an epoch. It fails if the epoch's record has changed since the decision, or if there is a holder
     * from which another city may still receive. A city whose timeline is unknown must not win: nobody could tell
     * afterwards which WAL of the others has diverged.
     *
     * @param seen what the quorum had said before the decision. A later reading may show another city's win
     */
    public boolean acquire(EstateState estate, QuorumReading seen, long epoch, String reason) {
        Optional<Sessions.Proof> session = freshSession(estate);
        // Read once, because another thread may poll meanwhile.
        Observation polled = estate.observation();
        Optional<String> system = polled.systemIdentifier();
        boolean adopted = reason.equals(Reason.ADOPTED.word());
        boolean placed = polled.designated().filter(m -> m.timeline() > 0).isPresent();
        if (session.isEmpty()
                || system.isEmpty()
                || !placed
                || adopted && polled.running(Member.Role.PRIMARY).isEmpty()) {
            return false;
        }
        EstateKey key = estate.key();
        EpochRecord usual = QuorumWrites.first(estate, polled, epoch, system.get(), adopted);
        Optional<EpochRecord> first = reason.equals(Reason.RESTORED.word())
                ? seen.epoch()
                        .flatMap(last -> AnnouncedRestore.primary(polled, last)
                                .map(primary -> AnnouncedRestore.accepted(last, usual, polled, primary)))
                : Optional.of(usual);
        if (first.isEmpty()) {
            return false;
        }
        EpochRecord won = first.get();
        List<PositionHistory.Past> before =
                estate.quorum().arrivals().last(estate.estate().timing().recoveryPoint());
        Txn txn = Txn.when(
                        seen.holder()
                                .filter(_ ->
                                        reason.equals(Reason.HOLDER_SEALED.word()) || Reason.followsMaintenance(reason))
                                .<Compare>map(over -> new Compare.ValueIs(
                                        key.holderKey(), QuorumDocuments.holder(over.city(), over.epoch())))
                                .orElseGet(() -> Compare.absent(key.holderKey())),
                        seen.epochRevision() == 0
                                ? Compare.absent(key.epochKey())
                                : new Compare.ModifiedAt(key.epochKey(), seen.epochRevision()))
                .then(
                        new Operation.Put(
                                key.holderKey(),
                                QuorumDocuments.holder(estate.self(), epoch),
                                session.get().lease()),
                        QuorumWrites.epoch(key, won),
                        Moves.opening(estate, seen, epoch, reason));
        boolean applied = etcd.applied(txn, estate.patience());
        if (applied) {
            estate.positions().begin(epoch, won.position(), before);
        }
        return applied;
    }

    /**
     * Writes this city's permit for an epoch that it has won. The holder's key is compared again, so an operator that
     * has stalled since its win can't act on a past epoch. If it stalls after that, its permit has expired before
     * another city may act.
     */
    public boolean writePermit(EstateState estate, long epoch) {
        Optional<Sessions.Proof> session = session(estate);
        if (session.isEmpty() || !confirmed(estate, epoch, session.get())) {
            return false;
        }
        Permits.Stored stored = permits.read(estate.key());
        if (stored.permit().epoch() < epoch) {
            Duration length = estate.estate().timing().permit();
            Permit next = new Permit.Primary(epoch, session.get().sentAt().plus(length), false, leader(estate, epoch));
            if (!permits.replace(estate.key(), estate.self().name(), stored, next, length)) {
                return false;
            }
            estate.permitSeen(next);
            estate.permitSight().renewed();
            estate.reading()
                    .epoch()
                    .filter(e -> e.epoch() == epoch)
                    .ifPresent(won -> estate.positions().begin(epoch, won.position(), List.of()));
        }
        guard.ensureIfDue(estate);
        return true;
    }

    /**
     * Releases the holder's key. The same transaction says where this city's WAL ends and, if that was proved, that
     * the city is fenced. A member that starts again afterwards doesn't undo that proof.
     */
    public boolean release(EstateState estate, long epoch, boolean fenced) {
        Optional<Sessions.Proof> session = session(estate);
        QuorumReading seen = estate.reading();
        Optional<EpochRecord> record = seen.epoch().filter(e -> e.epoch() == epoch);
        if (session.isEmpty() || record.isEmpty() || fenced && !provenFenced(estate)) {
            return false;
        }
        EstateKey key = estate.key();
        Heartbeat heartbeat = estate.report(estate.clock().now());
        Lsn end = estate.observation().furthest().map(Member.Running::position).orElse(Lsn.ZERO);
        EpochRecord checked = record.get()
                .with(record.get()
                        .maintenance()
                        .with(RenewedRecord.dataCheck(estate, record.get(), estate.observation())));
        // What a restored primary has written since is no WAL that a successor needs.
        EpochRecord stopped = planned(estate, checked)
                ? checked.handedAt(end)
                : checked.stoppedAt(checked.maintenance().check().olderData().isPresent() ? Lsn.ZERO : end);
        Txn txn = Txn.when(
                        new Compare.ValueIs(key.holderKey(), QuorumDocuments.holder(estate.self(), epoch)),
                        new Compare.ModifiedAt(key.epochKey(), seen.epochRevision()))
                .then(
                        new Operation.Delete(key.holderKey()),
                        QuorumWrites.beacon(estate, fenced ? heartbeat.fenced(epoch) : heartbeat, session.get()),
                        QuorumWrites.epoch(
                                key,
                                stopped.downFor(estate.downtime())
                                        .with(
                                                fenced
                                                        ? RenewedRecord.withoutPrimary(
                                                                estate,
                                                                stopped.conditions()
                                                                        .stopped())
                                                        : stopped.conditions())));
        return etcd.applied(txn, estate.patience());
    }

    /**
     * A renewal that was on its way may have extended the permit since the decision, and a member may have renewed its
     * lock under it. So the proof is checked again, against the permit's final end.
     */
    private boolean provenFenced(EstateState estate) {
        return (estate.permitSight().isFinal() || sealed(estate))
                && (!(estate.permit() instanceof Permit.Primary last)
                        || Fence.closed(
                                last,
                                estate.observation(),
                                estate.clock().now(),
                                estate.estate().timing()));
    }

    /**
     * If the API server refuses every write of the permit, the city must still release the primary role in the end. A
     * renewal is sent before the permit's end, and extends it by less than a lease. So one lease after that end, any
     * such renewal has expired too.
     */
    private boolean sealed(EstateState estate) {
        Permits.Stored stored = PermitRequest.timed(estate, () -> permits.read(estate.key()));
        try {
            return PermitRequest.timed(estate, () -> permits.seal(estate, stored));
        } catch (KubernetesClientException e) {
            Timing timing = estate.estate().timing();
            boolean outlasted = stored.permit() instanceof Permit.Primary last
                    && last.endedAt(estate.clock().now().minus(timing.lease()).minus(timing.margin()));
            if (!outlasted) {
                throw e;
            }
            return true;
        }
    }

    /**
     * Whether a switchover is complete here: no member has an acknowledged write that the new primary city may lack.
     */
    private static boolean planned(EstateState estate, EpochRecord record) {
        return estate.permit() instanceof Permit.Standby
                && estate.snapshot(estate.clock().now()).tellsEnough(record);
    }

    /** The one member that may be primary here under an epoch; empty where any may. */
    static Optional<String> leader(EstateState estate, long epoch) {
        return estate.reading()
                .epoch()
                .filter(e -> e.epoch() == epoch)
                .flatMap(e -> e.syncStandbys()
                        .leader(estate.self())
                        .or(() -> AnnouncedRestore.onlyLeader(e, estate.observation())));
    }

    /**
     * Records the synchronous standbys of an epoch, or that its holder is suspected. It fails if the holder has
     * renewed since the decision.
     */
    public boolean recordSyncStandbys(EstateState estate, QuorumReading seen, long epoch, SyncStandbySet syncStandbys) {
        return rewrite(estate, seen, epoch, record -> record.received(syncStandbys));
    }

    public boolean recordCities(EstateState estate, QuorumReading seen, FailoverDecision.RecordCities change) {
        return rewrite(
                estate,
                seen,
                change.epoch(),
                record -> record.received(change.syncStandbys())
                        .with(record.conditions().among(change.places())));
    }

    /** Tells the other cities of a human's confirmation, which only this city's policy may have. */
    public boolean recordStopped(EstateState estate, QuorumReading seen, long epoch) {
        return rewrite(
                estate, seen, epoch, record -> record.with(record.conditions().stopped()));
    }

    private boolean rewrite(EstateState estate, QuorumReading seen, long epoch, UnaryOperator<EpochRecord> change) {
        EstateKey key = estate.key();
        return seen.epoch()
                .filter(e -> e.epoch() == epoch)
                .filter(e -> etcd.applied(
                        Txn.when(new Compare.ModifiedAt(key.epochKey(), seen.epochRevision()))
                                .then(QuorumWrites.epoch(key, change.apply(e))),
                        estate.patience()))
                .isPresent();
    }

    /** Sends the heartbeat now, without waiting for the next renewal. */
    public boolean sendHeartbeat(EstateState estate) {
        return session(estate)
                .filter(session -> etcd.applied(
                        Txn.always(QuorumWrites.beacon(
                                estate, estate.report(estate.clock().now()), session)),
                        estate.patience()))
                .isPresent();
    }

    /**
     * Records that a switchover is under way, or over. The database is changed only after the quorum has acknowledged
     * this.
     */
    public boolean recordSwitchover(EstateState estate, long epoch, Optional<EpochRecord.Handover> move) {
        QuorumReading seen = estate.reading();
        Optional<EpochRecord> record = seen.epoch().filter(e -> e.epoch() == epoch);
        if (record.isEmpty()) {
            return false;
        }
        EstateKey key = estate.key();
        EpochRecord next = move.map(record.get()::handing).orElseGet(record.get()::handed);
        Txn txn = Txn.when(
                        new Compare.ValueIs(key.holderKey(), QuorumDocuments.holder(estate.self(), epoch)),
                        new Compare.ModifiedAt(key.epochKey(), seen.epochRevision()))
                .then(QuorumWrites.epoch(key, next));
        return etcd.applied(txn, estate.patience());
    }

    /**
     * Returns true if the quorum has just acknowledged that this city holds the epoch. Like a renewal, it rewrites the
     * epoch's record. The other cities count the permit's end from that write, so it must come between the keep-alive
     * and the permit. The new heartbeat withdraws an earlier report that this city is fenced.
     */
    private boolean confirmed(EstateState estate, long epoch, Sessions.Proof session) {
        EstateKey key = estate.key();
        QuorumReading seen = estate.reading();
        Optional<EpochRecord> record = seen.epoch().filter(e -> e.epoch() == epoch);
        Heartbeat heartbeat = estate.report(estate.clock().now());
        if (record.isEmpty() || heartbeat.fencedEpoch() >= epoch) {
            return false;
        }
        Txn txn = Txn.when(
                        new Compare.ValueIs(key.holderKey(), QuorumDocuments.holder(estate.self(), epoch)),
                        new Compare.LeaseIs(key.holderKey(), session.lease()),
                        new Compare.ModifiedAt(key.epochKey(), seen.epochRevision()))
                .then(QuorumWrites.epoch(key, record.get()), QuorumWrites.beacon(estate, heartbeat, session));
        return etcd.applied(txn, estate.patience());
    }

    /**
     * The first permit counts from this keep-alive. After an older one it would be short while the promotion keeps the
     * Nodes busy, or have ended already, and the fence would stop the new primary.
     */
    private Optional<Sessions.Proof> freshSession(EstateState estate) {
        Timing timing = estate.estate().timing();
        long recent = timing.renewEvery().dividedBy(2).toNanos();
        return session(estate)
                .flatMap(last -> estate.clock().nanoTime() - last.sentNanos() < recent
                        ? Optional.of(last)
                        : PermitRequest.session(sessions, timing, List.of(estate)));
    }

    private Optional<Sessions.Proof> session(EstateState estate) {
        return sessions.current(estate.estate().timing().lease());
    }
}
