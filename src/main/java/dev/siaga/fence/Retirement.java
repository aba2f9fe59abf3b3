package dev.siaga.fence;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.quorum.QuorumDocuments.EpochDocument;
import dev.siaga.quorum.QuorumWrites;
import dev.siaga.rules.failover.Fence;
import dev.siaga.rules.failover.Permit;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * An estate's policy goes: its Patroni shall work unguarded. If this city holds primacy, the quorum is told first that nobody may be promoted. The
 * permit goes last: an API server that still knew the binding would refuse every renewal without it, and the primary stop.
 */
@Singleton
public class Retirement {
    /** How far it has come. */
    public enum Progress {
        /** No majority of the quorum answers: another city would take over from a primary that is no longer fenced. */
        QUORUM_SILENT,
        /** Another city was primary since, and without its fence this one would write beside it. */
        SUPERSEDED,
        /** The API server may still judge by the binding. */
        UNBINDING,
        DONE
    }

    private final Etcd etcd;
    private final Permits permits;
    private final Guard guard;

    Retirement(Etcd etcd, Permits permits, Guard guard) {
        this.etcd = etcd;
        this.permits = permits;
        this.guard = guard;
    }

    /**
     * The next step of it, to be repeated until it is done.
     *
     * @param promotes whether this city's Patroni is configured to have a primary
     */
    public Progress advance(EstateRuntime estate, BooleanSupplier promotes) {
        estate.stop();
        EstateKey key = estate.key();
        QuorumAnswer<Optional<KeyValue>> found = etcd.get(key.epochKey(), estate.patience());
        if (!(found instanceof QuorumAnswer.Answered<Optional<KeyValue>>(Optional<KeyValue> pair, Revision _))) {
            return Progress.QUORUM_SILENT;
        }
        Optional<EpochDocument> epoch = pair.flatMap(p -> QuorumDocuments.read(p.value(), EpochDocument.class));
        if (!toldToQuorum(estate, pair, epoch)) {
            return Progress.QUORUM_SILENT;
        }
        if (epoch.filter(last -> !last.city().equals(estate.self().name())).isPresent()
                && staysFenced(estate, promotes)) {
            return Progress.SUPERSEDED;
        }
        boolean bound = guard.remove(estate);
        if (!estate.guard().goneFor(Fence.ADMISSION_LAG, bound)) {
            return Progress.UNBINDING;
        }
        permits.delete(key);
        return Progress.DONE;
    }

    /** Seals the permit of an old primary: only then the API server lets a human make this city a standby. */
    private boolean staysFenced(EstateRuntime estate, BooleanSupplier promotes) {
        Permits.Stored stored = permits.read(estate.key());
        if (!(stored.permit() instanceof Permit.Primary ended) || !promotes.getAsBoolean()) {
            return false;
        }
        if (!ended.closed()) {
            permits.seal(estate, stored);
        }
        return true;
    }

    private boolean toldToQuorum(EstateRuntime estate, Optional<KeyValue> pair, Optional<EpochDocument> epoch) {
        EstateKey key = estate.key();
        if (pair.isPresent() && epoch.isEmpty()) {
            return false; // Who can't read whose epoch it is can't know that nobody will be promoted.
        }
        Operation.Delete beacon =
                new Operation.Delete(key.beaconKey(estate.self().name()));
        if (epoch.isEmpty() || !epoch.get().city().equals(estate.self().name())) {
            return etcd.applied(Txn.always(beacon), estate.patience());
        }
        Txn txn = Txn.when(new Compare.ModifiedAt(
                        key.epochKey(), pair.orElseThrow().modRevision()))
                .then(
                        beacon,
                        new Operation.Delete(key.holderKey()),
                        QuorumWrites.epoch(key, epoch.get().parse().retire()));
        return etcd.applied(txn, estate.patience());
    }
}
