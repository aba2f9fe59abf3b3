package dev.siaga.fence;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.OperatorClock;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.quorum.QuorumDocuments.EpochDocument;
import dev.siaga.quorum.QuorumWrites;
import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.words.City;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An estate's policy goes, and the fence with it. The quorum is told first. If this city was primary last and its
 * Patroni goes on alone, nobody may be promoted. If its whole namespace goes, another city takes over.
 *
 * <p>The permit goes last: an API server that still knew the binding would refuse every renewal without it, and the
 * primary would stop.
 */
@Singleton
public class Retirement {
    /** How far it has come. */
    public enum Progress {
        /** No majority of the quorum answers: another city would take over from a primary that is no longer fenced. */
        QUORUM_SILENT,
        /** Another city was primary since, and without its fence this one would write beside it. */
        SUPERSEDED,
        /** Another city takes over, and a member here may still run. */
        PODS_LEFT,
        /** The API server may still judge by the binding. */
        UNBINDING,
        DONE
    }

    /** The own city, as Kubernetes shows it. Each method asks the API server. */
    public interface Remains {
        /** Whether the namespace is being deleted. Then no Pod can start there again. */
        boolean namespaceEnds();

        boolean hasPods();

        /** Whether Patroni is configured to have a primary, or may be. */
        boolean promotes();
    }

    /**
     * Who leaves.
     *
     * @param estate empty if this operator started when the manifests were unusable, as without their CityClusters
     */
    public record Leaver(EstateKey key, City self, Optional<EstateState> estate) {
        private static final Duration USUAL_PATIENCE = Duration.ofSeconds(5);

        private Duration patience() {
            return estate.map(EstateState::patience).orElse(USUAL_PATIENCE);
        }
    }

    private final Etcd etcd;
    private final Permits permits;
    private final Guard guard;
    private final OperatorClock clock;
    private final Map<EstateKey, Long> unboundAt = new ConcurrentHashMap<>();

    Retirement(Etcd etcd, Permits permits, Guard guard, OperatorClock clock) {
        this.etcd = etcd;
        this.permits = permits;
        this.guard = guard;
        this.clock = clock;
    }

    /** The next step of it, to be repeated until it is done. */
    public Progress advance(Leaver leaver, Remains remains) {
        EstateKey key = leaver.key();
        leaver.estate().ifPresent(EstateState::stop);
        if (leaver.estate().isEmpty() && !guard.binds(key) && permits.stored(key) == null) {
            return Progress.DONE;
        }
        boolean ends = remains.namespaceEnds();
        QuorumAnswer<Optional<KeyValue>> found = etcd.get(key.epochKey(), leaver.patience());
        if (!(found instanceof QuorumAnswer.Answered<Optional<KeyValue>>(Optional<KeyValue> pair, Revision _))) {
            return Progress.QUORUM_SILENT;
        }
        Optional<EpochDocument> epoch = pair.flatMap(p -> QuorumDocuments.read(p.value(), EpochDocument.class));
        if (pair.isPresent() && epoch.isEmpty()) {
            return Progress.QUORUM_SILENT; // Who can't read whose epoch it is can't know that nobody will be promoted.
        }
        boolean wonLast =
                epoch.filter(last -> last.city().equals(leaver.self().name())).isPresent();
        boolean told = wonLast
                ? gaveUp(leaver, epoch.get().parse(), pair.orElseThrow().modRevision(), ends)
                : etcd.applied(Txn.always(beacon(leaver)), leaver.patience());
        if (!told) {
            return Progress.QUORUM_SILENT;
        }
        if (ends && remains.hasPods()) {
            return Progress.PODS_LEFT;
        }
        if (!ends && epoch.isPresent() && !wonLast && staysFenced(leaver, remains)) {
            return Progress.SUPERSEDED;
        }
        return unbind(key);
    }

    private boolean gaveUp(Leaver leaver, EpochRecord last, long revision, boolean namespaceEnds) {
        EstateKey key = leaver.key();
        var unchanged = new Compare.ModifiedAt(key.epochKey(), revision);
        var holder = new Operation.Delete(key.holderKey());
        if (!namespaceEnds) {
            Txn retire = Txn.when(unchanged).then(beacon(leaver), holder, QuorumWrites.epoch(key, last.retire()));
            return etcd.applied(retire, leaver.patience());
        }
        // The record is written only once: each write makes the other cities wait anew.
        var holds = new Compare.ValueIs(key.holderKey(), QuorumDocuments.holder(leaver.self(), last.epoch()));
        Txn abandon =
                Txn.when(unchanged, holds).then(beacon(leaver), holder, QuorumWrites.epoch(key, last.abandoned()));
        Txn leave = Txn.when(Compare.absent(key.holderKey())).then(beacon(leaver));
        return etcd.applied(abandon, leaver.patience()) || etcd.applied(leave, leaver.patience());
    }

    private static Operation beacon(Leaver leaver) {
        return new Operation.Delete(leaver.key().beaconKey(leaver.self().name()));
    }

    /** Seals the permit of an old primary: only then the API server lets a human make this city a standby. */
    private boolean staysFenced(Leaver leaver, Remains remains) {
        Permits.Stored stored = permits.read(leaver.key());
        if (!(stored.permit() instanceof Permit.Primary ended) || !remains.promotes()) {
            return false;
        }
        if (!ended.closed()) {
            leaver.estate().ifPresent(estate -> permits.seal(estate, stored));
        }
        return true;
    }

    private Progress unbind(EstateKey key) {
        boolean bound = guard.remove(key);
        long now = clock.nanoTime();
        long since = unboundAt.merge(key, now, (before, _) -> bound ? now : before);
        if (now - since < Fence.ADMISSION_LAG.toNanos()) {
            return Progress.UNBINDING;
        }
        permits.delete(key);
        unboundAt.remove(key);
        return Progress.DONE;
    }
}
