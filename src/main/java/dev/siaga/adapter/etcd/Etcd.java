package dev.siaga.adapter.etcd;

import dev.siaga.adapter.etcd.QuorumAnswer.Answered;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What primacy needs of the quorum. Every method blocks for at most the time given and returns a value in every case; reads are
 * linearizable, so that they fail without a majority. Every attempt starts after the call began: a caller that notes the time before it
 * calls has a lower bound of the moment of sending.
 */
public interface Etcd {

    /** A new lease. When this is {@code Unavailable} a lease that nobody knows may exist; it ends by itself. */
    QuorumAnswer<Grant> grant(Duration ttl, Duration within);

    QuorumAnswer<LeaseState> keepAlive(long lease, Duration within);

    /** Ends a lease and deletes its keys. A lease that is gone already counts as ended. */
    QuorumAnswer<LeaseState.Gone> revoke(long lease, Duration within);

    QuorumAnswer<List<KeyValue>> range(String prefix, Duration within);

    /** Of the keys in these ranges those that changed at this revision or later, and how many there are. All is of one revision. */
    default QuorumAnswer<Changes> changes(List<KeyRange> ranges, long since, Duration within) {
        return range("", within).map(all -> {
            List<KeyValue> inside = all.stream()
                    .filter(pair -> ranges.stream().anyMatch(range -> range.holds(pair.key())))
                    .toList();
            return new Changes(
                    inside.stream().filter(pair -> pair.modRevision() >= since).toList(), inside.size());
        });
    }

    /** All keys in these ranges, where the answer takes long to send and to read: one member may take half of the time for it. */
    default QuorumAnswer<Changes> longRead(List<KeyRange> ranges, Duration within) {
        return changes(ranges, 0, within);
    }

    QuorumAnswer<Optional<KeyValue>> get(String key, Duration within);

    /**
     * How far the own city's member has come. This is the one read that needs no majority: it answers during an
     * election too, and may be far behind. Empty if that member doesn't say it.
     */
    default Optional<Revision> reached(Duration within) {
        return Optional.empty();
    }

    /** One transaction, sent to a second member only when the first certainly never saw it. A put under a lease that is gone is refused as a whole. */
    QuorumAnswer<TxnResult> txn(Txn txn, Duration within);

    /** What several questions find at one revision, in one linearizable read; in the order of the questions, and none of them may change anything. */
    QuorumAnswer<List<List<KeyValue>>> read(List<Operation> questions, Duration within);

    /** Whether the conditions of a transaction held, so that it took effect; false also when there was no answer, though then it may have. */
    default boolean applied(Txn txn, Duration within) {
        return txn(txn, within) instanceof Answered<TxnResult>(TxnResult result, Revision _) && result.succeeded();
    }
}
