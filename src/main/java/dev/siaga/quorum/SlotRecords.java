package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.model.LogicalSlots;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Writes the record of the primary's logical slots. */
@Singleton
public class SlotRecords {
    private final Etcd etcd;

    SlotRecords(Etcd etcd) {
        this.etcd = etcd;
    }

    /**
     * Answers whether the quorum has taken it. Only the holder may write it, and only in place of what it has read: an
     * older reading could bring back a standby for which nobody waits any more.
     */
    public boolean replace(EstateView estate, LogicalSlots read, LogicalSlots next) {
        String key = estate.key().prefix() + SlotsDocument.NAME;
        if (!(etcd.get(key, estate.patience())
                instanceof QuorumAnswer.Answered<Optional<KeyValue>>(Optional<KeyValue> pair, Revision _))) {
            return false;
        }
        return pair.map(KeyValue::value)
                        .flatMap(QuorumParser::slots)
                        .orElse(LogicalSlots.NONE)
                        .equals(read)
                && etcd.applied(
                        Txn.when(
                                        new Compare.ValueIs(
                                                estate.key().holderKey(),
                                                QuorumDocuments.holder(estate.self(), next.epoch())),
                                        pair.<Compare>map(found -> new Compare.ModifiedAt(key, found.modRevision()))
                                                .orElseGet(() -> Compare.absent(key)))
                                .then(new Operation.Put(key, QuorumDocuments.write(SlotsDocument.of(next)), 0)),
                        estate.patience());
    }
}
