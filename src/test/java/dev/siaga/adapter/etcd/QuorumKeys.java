package dev.siaga.adapter.etcd;

import java.time.Duration;
import java.util.Optional;

/**
 * What a test writes at the quorum in place of other cities, and reads there. A quorum that was started or stalled a moment ago may not answer the
 * first request, so each is repeated.
 *
 * @param atMost how long it is repeated
 */
public record QuorumKeys(EtcdClient etcd, Duration atMost) {
    private static final Duration WITHIN = Duration.ofSeconds(5);

    public void put(String key, String value) {
        write(new Operation.Put(key, value, 0));
    }

    public void delete(String key) {
        write(new Operation.Delete(key));
    }

    public Optional<String> read(String key) {
        return Answers.settled(atMost, () -> etcd.get(key, WITHIN)).map(KeyValue::value);
    }

    private void write(Operation operation) {
        Answers.settled(atMost, () -> etcd.txn(Txn.always(operation), WITHIN));
    }
}
