package dev.siaga.primacy;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.OperationResult;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.QuorumReading;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.quorum.QuorumParser;
import dev.siaga.quorum.QuorumWrites;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Timing;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Proves that this city still holds primacy, by renewing the epoch's record over the one that is known here. Each answer
 * tells what the record is then. So a renewal needn't wait for the read of all estates, which takes seconds just when
 * permits are late.
 */
final class HoldingProof {
    enum Outcome {
        PROVEN,
        /** The record was written in between, mostly by the other replica, and it is known how. */
        OVERTAKEN,
        /** The write may have taken effect. The next one finds that out. */
        UNANSWERED,
        /** The holder's key belongs to another session: that of another shard, or of another lease duration. */
        OTHER_SESSION,
        NEEDS_READING
    }

    private record Written(EpochRecord record, long revision) {}

    private record Told(EpochRecord record, Revision writtenAt) {}

    private final BiFunction<EstateState, Txn, QuorumAnswer<TxnResult>> quorum;
    private final Map<EstateState, Told> told = Collections.synchronizedMap(new WeakHashMap<>());

    HoldingProof(BiFunction<EstateState, Txn, QuorumAnswer<TxnResult>> quorum) {
        this.quorum = quorum;
    }

    Outcome attempt(EstateState estate, Sessions.Proof session, Timing timing) {
        return last(estate, timing)
                .map(last -> send(estate, last, session, false, timing))
                .orElse(Outcome.NEEDS_READING);
    }

    /**
     * Renews, and moves the holder's key to this replica's session. The key must not expire sooner by that, or another
     * city could count the fence grace while the permit still runs. So the keep-alive is sent only after the record is
     * known: it is then later than that of every earlier renewal.
     */
    Outcome changeSession(EstateState estate, Supplier<Optional<Sessions.Proof>> keepAlive, Timing timing) {
        return last(estate, timing)
                .flatMap(last -> keepAlive.get().map(session -> send(estate, last, session, true, timing)))
                .orElse(Outcome.NEEDS_READING);
    }

    private Outcome send(EstateState estate, Written last, Sessions.Proof session, boolean moves, Timing timing) {
        long over = last.revision();
        EpochRecord next = RenewedRecord.of(estate, last.record(), timing);
        boolean reads = lastRead(estate, timing).isPresent();
        if (!(quorum.apply(estate, renewal(estate, session, moves, over, next, reads))
                instanceof QuorumAnswer.Answered<TxnResult>(TxnResult result, Revision at))) {
            return reads ? Outcome.UNANSWERED : Outcome.NEEDS_READING;
        }
        if (result.succeeded()) {
            told.put(estate, new Told(next, at));
            return Outcome.PROVEN;
        }
        found(estate.key(), result, at).ifPresentOrElse(now -> told.put(estate, now), () -> told.remove(estate));
        String holder = QuorumDocuments.holder(estate.self(), next.epoch());
        if (pair(result, estate.key().holderKey())
                .filter(key -> key.value().equals(holder) && key.lease() != session.lease())
                .isPresent()) {
            return Outcome.OTHER_SESSION;
        }
        return last(estate, timing).filter(now -> now.revision() > over).isPresent()
                ? Outcome.OVERTAKEN
                : Outcome.NEEDS_READING;
    }

    /** The permit is made from what was read. So a later record counts only if it was renewed and nothing else. */
    private Optional<Written> last(EstateState estate, Timing timing) {
        Optional<Told> later = lastRead(estate, timing)
                .flatMap(read -> Optional.ofNullable(told.get(estate))
                        .filter(t -> t.writtenAt().continues(read)));
        QuorumReading reading = estate.reading();
        return reading.heldBy(estate.self())
                .map(read -> later.filter(t -> onlyRenewed(read, t.record()))
                        .map(t -> new Written(t.record(), t.writtenAt().number()))
                        .orElseGet(() -> new Written(read, reading.epochRevision())));
    }

    /** Who can't read decides nothing, not even to give up a dead database. So it must not keep primacy for long. */
    private static Optional<Revision> lastRead(EstateState estate, Timing timing) {
        return estate.quorum().readWithin(timing.permit());
    }

    private static boolean onlyRenewed(EpochRecord read, EpochRecord now) {
        return read.renewed(now.timeline(), now.position(), now.floor(), now.fenceGrace(), now.lease(), now.timelines())
                .with(now.conditions())
                .equals(now);
    }

    /**
     * The record must still be the known one, so that a planned move isn't overwritten.
     *
     * @param moves whether the holder's key may belong to another session so far
     * @param asks for the record if it is another. Not for one that may be too long: other estates share the answer
     */
    private static Txn renewal(
            EstateState estate, Sessions.Proof session, boolean moves, long over, EpochRecord next, boolean asks) {
        EstateKey key = estate.key();
        String holder = QuorumDocuments.holder(estate.self(), next.epoch());
        Operation.Put beacon =
                QuorumWrites.beacon(estate, estate.report(estate.clock().now()), session);
        Compare held = new Compare.ValueIs(key.holderKey(), holder);
        Compare unchanged = new Compare.ModifiedAt(key.epochKey(), over);
        Txn txn = (moves
                        ? Txn.when(held, unchanged)
                        : Txn.when(held, unchanged, new Compare.LeaseIs(key.holderKey(), session.lease())))
                .then(
                        beacon,
                        QuorumWrites.epoch(key, next),
                        new Operation.Put(key.holderKey(), holder, session.lease()));
        return asks
                ? txn.otherwise(beacon, new Operation.Get(key.epochKey()), new Operation.Get(key.holderKey()))
                : txn.otherwise(beacon);
    }

    private static Optional<KeyValue> pair(TxnResult refusal, String key) {
        return refusal.results().stream()
                .flatMap(part -> part instanceof OperationResult.Found(var pairs) ? pairs.stream() : Stream.empty())
                .filter(pair -> pair.key().equals(key))
                .findFirst();
    }

    private static Optional<Told> found(EstateKey key, TxnResult refusal, Revision at) {
        return pair(refusal, key.epochKey())
                .flatMap(pair -> QuorumParser.epoch(pair.value())
                        .map(record -> new Told(record, new Revision(at.cluster(), pair.modRevision()))));
    }
}
