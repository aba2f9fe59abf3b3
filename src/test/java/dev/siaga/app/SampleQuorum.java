package dev.siaga.app;

import static org.awaitility.Awaitility.await;

import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Txn;
import java.time.Duration;
import java.util.Optional;

/** What the other cities of a sample estate write at the quorum, and read there. */
record SampleQuorum(EtcdClient etcd, SampleEstate sample) {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Duration WITHIN = Duration.ofSeconds(5);

    void holder(long epoch, String city) {
        put(sample.key().epochKey(), sample.epoch(epoch, city));
        put(sample.key().holderKey(), "{\"city\":\"%s\",\"epoch\":%d}".formatted(city, epoch));
    }

    void put(String key, String value) {
        write(new Operation.Put(key, value, 0));
    }

    void delete(String key) {
        write(new Operation.Delete(key));
    }

    Optional<String> read(String key) {
        return etcd.get(key, WITHIN) instanceof QuorumAnswer.Answered<Optional<KeyValue>> found
                ? found.value().map(KeyValue::value)
                : Optional.empty();
    }

    private void write(Operation operation) {
        // A quorum that was stalled a moment ago may not take the first.
        await().atMost(SOON).until(() -> etcd.txn(Txn.always(operation), WITHIN) instanceof QuorumAnswer.Answered);
    }
}
