package dev.siaga.quorum;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.estate.EstateView;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.words.City;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;

/**
 * How the cities agree on a pause of their poolers. The primary city's key asks for it. Another city's key says that
 * it has paused. Each key names its switchover by the time of its start, and ends with the city's session.
 */
@Singleton
public class PauseSignals {
    /** Clients wait meanwhile. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final Etcd etcd;
    private final Sessions sessions;

    PauseSignals(Etcd etcd, Sessions sessions) {
        this.etcd = etcd;
        this.sessions = sessions;
    }

    /** Answers whether the quorum has taken it. */
    public boolean send(EstateView estate, EpochRecord.Handover move) {
        return sessions.current(estate.estate().timing().lease())
                .filter(session -> etcd.applied(
                        Txn.always(new Operation.Put(key(estate, estate.self()), value(move), session.lease())),
                        TIMEOUT))
                .isPresent();
    }

    /** False while the quorum doesn't answer. */
    public boolean sentBy(EstateView estate, City city, EpochRecord.Handover move) {
        return etcd.get(key(estate, city), TIMEOUT) instanceof QuorumAnswer.Answered<Optional<KeyValue>> answer
                && answer.value().map(KeyValue::value).equals(Optional.of(value(move)));
    }

    private static String key(EstateView estate, City city) {
        return estate.key().sharedPrefix() + "poolers/" + city.name();
    }

    private static String value(EpochRecord.Handover move) {
        return Long.toString(move.at().toEpochMilli());
    }
}
