package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.KEY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.OperationResult;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Revision;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.fence.Permits;
import dev.siaga.operator.Shard;
import dev.siaga.operator.TurnedClock;
import dev.siaga.quorum.QuorumDocuments;
import dev.siaga.quorum.QuorumParser;
import dev.siaga.quorum.QuorumReader;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Permit;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Renewals while the read of all estates doesn't come. Permits last six seconds, and are renewed every two. */
class HoldingProofTest {
    private static final long SESSION = 7;
    private static final long OTHER_SESSION = 8;

    private final TurnedClock clock = new TurnedClock();
    private final EstateState jakarta = GivenEstate.at(clock);
    private final Map<String, KeyValue> documents = new HashMap<>();
    private String cluster = "quorum";
    private long revision;
    private int transactions;
    private int recordsSent;
    private int readsAwaited;
    private boolean losesAnswer;

    private Duration permitLeft = Duration.ofSeconds(1);
    private Runnable duringKeepAlive = () -> {};
    private final List<String> steps = new ArrayList<>();

    private final Sessions sessions = new Sessions(null, null, clock, Shard.DEFAULT, "siaga-system") {
        @Override
        public Optional<Proof> renew(Duration length, Duration margin, Consumer<Duration> apiTook) {
            steps.add("keep-alive");
            duringKeepAlive.run();
            return Optional.of(new Proof(SESSION, clock.now(), clock.nanoTime()));
        }
    };

    private final Permits permits = new Permits(null) {
        @Override
        public Stored read(EstateKey estate) {
            return new Stored(new Permit.Primary(1, clock.now().plus(permitLeft)), Optional.empty());
        }

        @Override
        public Lease store(Lease lease, boolean first) {
            permitLeft = Duration.between(clock.now(), ((Permit.Primary) Permits.parse(lease)).until());
            steps.add("permit for " + permitLeft.toSeconds() + " s in session "
                    + documents.get(KEY.holderKey()).lease());
            return lease;
        }
    };
    private final Etcd quorum = (Etcd) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Etcd.class}, (_, _, arguments) -> answer((Txn) arguments[0]));
    private final QuorumReader reader = new QuorumReader(null, quorum, clock, null) {
        @Override
        public void catchUp(EstateState estate) {
            readsAwaited++;
        }
    };
    private final PermitRenewer keeper =
            new PermitRenewer(quorum, sessions, permits, reader, new RenewalMetrics(new SimpleMeterRegistry()));

    @BeforeEach
    void it_holds_primacy() {
        written(KEY.holderKey(), QuorumDocuments.holder(JAKARTA, 1));
        written(KEY.epochKey(), GivenEstate.epoch(JAKARTA, 1));
        read();
    }

    @Test
    void it_goes_on_from_its_own_write() {
        assertTrue(renews());
        assertTrue(renews());
        assertEquals(List.of(2, 0), List.of(transactions, readsAwaited));
    }

    @Test
    void it_goes_on_from_the_other_replicas_write() {
        changed(record -> record.stoppedAt(new Lsn(500)));

        assertTrue(renews());
        assertEquals(new Lsn(500), record().position());
        assertEquals(0, readsAwaited);
    }

    @Test
    void it_goes_on_from_a_write_whose_answer_was_lost() {
        losesAnswer = true;

        assertTrue(renews());
        assertEquals(0, readsAwaited);
    }

    @Test
    void who_has_read_nothing_for_as_long_as_a_permit_lasts_renews_no_more() {
        assertEquals(List.of(true, true, false, false), List.of(renews(), renews(), renews(), renews()));

        read();
        assertTrue(renews());
    }

    @Test
    void a_planned_move_is_read_first_and_stays() {
        assertTrue(renews());
        changed(record -> record.handing(new EpochRecord.Handover(BANDUNG, "drain", clock.now(), true)));

        assertFalse(renews());
        assertEquals(1, readsAwaited);
        read();
        assertTrue(renews());
        assertEquals(Optional.of(BANDUNG), record().successor());
    }

    @Test
    void primacy_that_was_given_up_is_not_renewed() {
        assertTrue(renews());
        changed(EpochRecord::abandoned);
        documents.remove(KEY.holderKey());

        assertFalse(renews());
        assertFalse(documents.containsKey(KEY.holderKey()));
    }

    @Test
    void another_quorum_is_read_first() {
        cluster = "restored";
        changed(record -> record);

        assertFalse(renews());
        assertEquals(1, readsAwaited);
    }

    @Test
    void a_quorum_that_was_set_back_is_read_first() {
        Map<String, KeyValue> backup = Map.copyOf(documents);
        assertTrue(renews());
        read();
        documents.putAll(backup);

        assertFalse(renews());
        assertEquals(1, readsAwaited);
    }

    @Test
    void a_record_that_is_too_long_is_neither_renewed_nor_asked_for_once_that_is_known() {
        written(KEY.epochKey(), GivenEstate.epoch(JAKARTA, 1) + " ".repeat(70_000));
        assertFalse(renews());

        read();
        recordsSent = 0;
        assertFalse(renews());
        assertEquals(0, recordsSent);
    }

    @Test
    void the_key_changes_its_session_only_after_a_new_keep_alive() {
        heldByOtherSession();
        assertTrue(renews());
        assertEquals(List.of("keep-alive", "permit for 6 s in session 7"), steps);
    }

    @Test
    void it_stays_where_it_is_if_the_other_session_renews_after_that_keep_alive() {
        heldByOtherSession();
        duringKeepAlive = () -> changed(record -> record);
        assertFalse(renews());
        assertEquals(OTHER_SESSION, documents.get(KEY.holderKey()).lease());
    }

    @Test
    void a_permit_of_a_longer_lease_is_shortened_before_the_key_changes_its_session() {
        heldByOtherSession();
        permitLeft = Duration.ofSeconds(13);
        assertTrue(renews());
        assertEquals(List.of("permit for 6 s in session 8", "keep-alive"), steps.subList(0, 2));
        assertEquals(SESSION, documents.get(KEY.holderKey()).lease());
    }

    private void heldByOtherSession() {
        perform(new Operation.Put(KEY.holderKey(), QuorumDocuments.holder(JAKARTA, 1), OTHER_SESSION));
    }

    private boolean renews() {
        permitLeft = permitLeft.toSeconds() == 6 ? Duration.ofSeconds(1) : permitLeft;
        clock.passes(Duration.ofSeconds(2));
        jakarta.observed(GivenEstate.look(clock.now(), false));
        keeper.renew(jakarta, new Sessions.Proof(SESSION, clock.now(), clock.nanoTime()));
        return jakarta.permit().equals(new Permit.Primary(1, clock.now().plusSeconds(6)));
    }

    private void read() {
        jakarta.quorumSaid(
                clock.nanoTime(),
                new Revision(cluster, revision),
                new QuorumParser(KEY).read(List.copyOf(documents.values())));
    }

    private EpochRecord record() {
        return Replica.epochOf(documents.get(KEY.epochKey()).value()).orElseThrow();
    }

    private void changed(UnaryOperator<EpochRecord> change) {
        written(KEY.epochKey(), QuorumDocuments.epoch(change.apply(record())));
    }

    private void written(String key, String value) {
        revision++;
        perform(new Operation.Put(key, value, key.equals(KEY.holderKey()) ? SESSION : 0));
    }

    private QuorumAnswer<TxnResult> answer(Txn txn) {
        transactions++;
        revision++;
        boolean holds = txn.when().stream().allMatch(this::holds);
        var results = (holds ? txn.then() : txn.otherwise())
                .stream().map(this::perform).toList();
        if (losesAnswer) {
            losesAnswer = false;
            return new QuorumAnswer.Unavailable<>("no answer", true);
        }
        return new QuorumAnswer.Answered<>(new TxnResult(holds, results), new Revision(cluster, revision));
    }

    private boolean holds(Compare condition) {
        KeyValue pair = documents.get(condition.key());
        return pair != null
                && (condition.equals(new Compare.ValueIs(pair.key(), pair.value()))
                        || condition.equals(new Compare.LeaseIs(pair.key(), pair.lease()))
                        || condition.equals(new Compare.ModifiedAt(pair.key(), pair.modRevision())));
    }

    private OperationResult perform(Operation operation) {
        if (operation instanceof Operation.Put(String key, String value, long lease)) {
            documents.put(key, new KeyValue(key, value, 1, revision, 1, lease));
            return new OperationResult.Stored();
        }
        recordsSent++;
        return new OperationResult.Found(Stream.ofNullable(documents.get(((Operation.Get) operation).key()))
                .toList());
    }
}
