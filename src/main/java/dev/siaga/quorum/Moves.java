package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.QuorumReading;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.watch.Lag;
import dev.siaga.rules.words.City;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The history of an estate at the quorum: a document for each change of holder, which its two cities complete. */
@Singleton
public class Moves {
    private final Etcd etcd;
    private final Sessions sessions;

    public Moves(Etcd etcd, Sessions sessions) {
        this.etcd = etcd;
        this.sessions = sessions;
    }

    /** What the winner of an epoch writes in the step that wins it. */
    public static Operation.Put opening(EstateRuntime estate, QuorumReading seen, long epoch, String reason) {
        Observation observation = estate.evidence();
        // A holder that was alive to give primacy up says for how long its users had been without a primary by then.
        Instant lastSign = estate.clock()
                .now()
                .minus(estate.sight().holderSilentFor())
                .minus(seen.epoch().map(EpochRecord::down).orElse(Duration.ZERO));
        Lsn mine = observation.designated().map(Member.Running::position).orElse(Lsn.ZERO);
        Loss loss = loss(estate, seen, mine, reason);
        MoveDocument move = new MoveDocument(
                epoch,
                seen.epoch()
                        .map(e -> from(estate.self(), e.city(), seen, epoch, reason)
                                .name())
                        .orElse(null),
                estate.self().name(),
                reason,
                lastSign.toString(),
                null,
                null,
                loss instanceof Loss.Known(long bytes) ? (Long) bytes : null,
                observation
                        .designated()
                        .flatMap(Member.Running::lastCommit)
                        .map(Instant::toString)
                        .orElse(null),
                null,
                null,
                loss instanceof Loss.Unknown unknown ? LossBound.of(unknown) : null,
                null,
                null);
        return put(estate, move);
    }

    /**
     * A quorum that was restored names the holder of its backup. If that city already follows the one that goes on, nothing moves, and it has no loss left to
     * report.
     */
    private static City from(City self, City recorded, QuorumReading seen, long epoch, String reason) {
        boolean follows = reason.equals(Reason.QUORUM_WIPED.word())
                && Optional.ofNullable(seen.beacons().get(recorded))
                        .filter(heartbeat -> heartbeat.permitEpoch() >= epoch - 1)
                        .isPresent();
        return follows ? self : recorded;
    }

    /**
     * A planned move is taken over only by who has all of the log, and a city that goes on as primary with the member that was has lost nothing. With any
     * other holder goes what it wrote after its last report.
     */
    private static Loss loss(EstateRuntime estate, QuorumReading seen, Lsn mine, String reason) {
        if (Reason.synchronousFailover(reason)) {
            return Loss.Unknown.UNBOUNDED;
        }
        Optional<EpochRecord> last = seen.epoch()
                .filter(_ -> reason.equals(Reason.HOLDER_LOST.word()))
                .filter(e -> !e.city().equals(estate.self())
                        || !estate.snapshot(estate.clock().now()).complete());
        return last.<Loss>map(e -> Loss.silent(
                        e,
                        mine,
                        estate.estate().timing().renewEvery(),
                        estate.sight()
                                .arrivals()
                                .lag(mine)
                                .filter(lag -> !lag.more())
                                .map(Lag::age),
                        estate.sight().arrivals().bytesPerSecond()))
                .orElseGet(() -> new Loss.Known(
                        seen.epoch().map(e -> e.position().aheadOf(mine)).orElse(0L)));
    }

    /**
     * Notes, once, when the new primary was first seen working, and says so to the other cities at once: their clients and standbys wait
     * for it. Only the holder may: a city that has lost the epoch since it looked would call others to a primary that is none.
     */
    public boolean complete(EstateRuntime estate, long epoch) {
        Optional<PrimaryChange> open = estate.reading().moves().stream()
                .filter(m -> m.epoch() == epoch && m.completedAt().isEmpty())
                .findFirst();
        Optional<Sessions.Proof> session =
                sessions.current(estate.estate().timing().lease());
        if (open.isEmpty() || session.isEmpty()) {
            return false;
        }
        EstateKey key = estate.key();
        Operation.Put beacon =
                QuorumWrites.beacon(estate, estate.report(estate.clock().now()), session.get());
        // When many estates move, this one's turn can come a minute after its primary.
        Instant firstSeen = estate.clock()
                .now()
                .minus(estate.lastReign().servedFor(epoch, estate.clock().nanoTime()));
        Compare holding = new Compare.ValueIs(key.holderKey(), QuorumDocuments.holder(estate.self(), epoch));
        return stored(estate, epoch)
                .filter(at -> at.move().completedAt() == null)
                .filter(at -> etcd.applied(
                        Txn.when(holding, at.unchanged(key))
                                .then(put(estate, at.move().completed(firstSeen)), beacon),
                        estate.patience()))
                .isPresent();
    }

    /**
     * Notes what this city alone had when it lost primacy; {@code holder} is the epoch that it is to follow. It is told once: a rewind leaves nothing
     * to count. True when it is written down, now or before. A planned move loses nothing: if the permit still says
     * primary after one, it comes from a backup, and what this city has by now comes from the new primary.
     */
    public boolean diverged(EstateRuntime estate, long holder, Divergence divergence) {
        return stored(estate, lostIn(estate, holder))
                .filter(at -> at.move().toldByOldPrimary()
                        || at.move().planned()
                        || etcd.applied(
                                Txn.when(at.unchanged(estate.key()))
                                        .then(put(estate, at.move().diverged(divergence))),
                                estate.patience()))
                .isPresent();
    }

    /** Notes the exact loss of the failover of an epoch, where it is still unknown or only a range. */
    public void measured(EstateRuntime estate, long epoch, Divergence exact) {
        stored(estate, epoch)
                .filter(at -> at.move().divergedBytes() == null)
                .ifPresent(at -> etcd.applied(
                        Txn.when(at.unchanged(estate.key()))
                                .then(put(estate, at.move().diverged(exact))),
                        estate.patience()));
    }

    /** Notes the transactions that only this city had committed when it lost primacy to that epoch. */
    public void listed(EstateRuntime estate, long epoch, PrimaryChange.Transactions lost) {
        stored(estate, epoch)
                .ifPresent(at -> etcd.applied(
                        Txn.when(at.unchanged(estate.key()))
                                .then(put(estate, at.move().listed(lost))),
                        estate.patience()));
    }

    /** The epoch that another won from this city. While it was away primacy may have gone on. */
    private static long lostIn(EstateRuntime estate, long holder) {
        long last = estate.permit().lastKnown().epoch();
        return estate.reading().moves().stream()
                .filter(move -> move.epoch() > last && move.from().equals(Optional.of(estate.self())))
                .mapToLong(PrimaryChange::epoch)
                .min()
                .orElse(holder);
    }

    private record Stored(MoveDocument move, long revision) {
        /** Two cities write the same document, each its part: neither may undo the other's. */
        Compare unchanged(EstateKey key) {
            return new Compare.ModifiedAt(key.moveKey(move.epoch()), revision);
        }
    }

    private Optional<Stored> stored(EstateRuntime estate, long epoch) {
        return etcd.get(estate.key().moveKey(epoch), estate.patience())
                        instanceof QuorumAnswer.Answered<Optional<KeyValue>>(Optional<KeyValue> pair, Revision _)
                ? pair.flatMap(p -> QuorumDocuments.read(p.value(), MoveDocument.class)
                        .map(move -> new Stored(move, p.modRevision())))
                : Optional.empty();
    }

    private static Operation.Put put(EstateRuntime estate, MoveDocument move) {
        return new Operation.Put(estate.key().moveKey(move.epoch()), QuorumDocuments.write(move), 0);
    }
}
