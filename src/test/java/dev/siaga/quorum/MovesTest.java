package dev.siaga.quorum;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.KEY;
import static dev.siaga.estate.GivenEstate.heard;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.ClientsOnly;
import dev.siaga.adapter.etcd.Compare;
import dev.siaga.adapter.etcd.EtcdClient;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.QuorumSettings;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.OperatorClock;
import dev.siaga.operator.Shard;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member.Role;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.PrimaryChange;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.quarkus.tls.TlsConfigurationRegistry;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** On which conditions a move is rewritten; that the quorum keeps to them is etcd's. */
@QuarkusTest
@TestProfile(ClientsOnly.class)
class MovesTest {
    private static final String MOVE =
            "{\"epoch\":4,\"to\":\"jakarta\",\"reason\":\"HolderLost\",\"startedAt\":\"2026-11-20T10:00:00Z\"}";
    private static final Compare AS_READ = new Compare.ModifiedAt(KEY.moveKey(4), 9);

    @Inject
    QuorumSettings settings;

    @Inject
    TlsConfigurationRegistry tls;

    @Inject
    KubernetesClient client;

    private final List<Txn> sent = new ArrayList<>();
    private EtcdClient quorum;
    private String stored = MOVE;

    @BeforeEach
    void quorumWithTheMove() {
        quorum = new EtcdClient(settings, tls) {
            @Override
            public QuorumAnswer<Optional<KeyValue>> get(String key, Duration within) {
                return new QuorumAnswer.Answered<>(
                        Optional.of(new KeyValue(key, stored, 7, 9, 2, 0)), GivenEstate.revision(9));
            }

            @Override
            public QuorumAnswer<TxnResult> txn(Txn txn, Duration within) {
                sent.add(txn);
                return new QuorumAnswer.Answered<>(new TxnResult(true, List.of()), GivenEstate.revision(10));
            }
        };
    }

    @Test
    void onlyTheHolderOfTheEpochCompletesItsMove() {
        assertTrue(moves().complete(promoted(), 4));

        Txn txn = sent.getFirst();
        assertEquals(
                Set.of(new Compare.ValueIs(KEY.holderKey(), QuorumDocuments.holder(JAKARTA, 4)), AS_READ),
                Set.copyOf(txn.when()));
        assertEquals(Set.of(KEY.moveKey(4), KEY.beaconKey("jakarta")), written(txn));
    }

    @Test
    void aMoveIsCompletedOnceWhateverAnOldReadingSays() {
        stored = MOVE.replace("}", ",\"completedAt\":\"2026-11-20T10:00:09Z\",\"rtoSeconds\":9.0}");

        assertFalse(moves().complete(promoted(), 4));

        assertEquals(List.of(), sent);
    }

    @Test
    void whoLostTheEpochTellsWhatItAloneHadWithoutHoldingIt() {
        assertTrue(moves().diverged(heard(Map.of("moves/4", MOVE)), 4, counted(5, 5), true));

        Txn txn = sent.getFirst();
        assertEquals(List.of(AS_READ), txn.when());
        assertEquals(Set.of(KEY.moveKey(4)), written(txn));
    }

    @Test
    void aPermitThatWasRestoredFromBeforeAPlannedMoveMakesNoLossOfIt() {
        stored = MOVE.replace("HolderLost", "SwitchedOver");

        assertTrue(moves().diverged(heard(Map.of("moves/4", stored)), 4, counted(5, 5), true));

        assertEquals(List.of(), sent);
    }

    @Test
    void aMoveCountsFromTheLastSignOfTheOldHolderAndNotFromTheEndOfItsLease() {
        String epoch = GivenEstate.epoch(GivenEstate.BANDUNG, 4);
        EstateState estate = heard(Map.of("epoch", epoch, "holder", GivenEstate.holder(GivenEstate.BANDUNG, 4)));
        Instant lastSign = Instant.now();
        await().until(() -> Instant.now().isAfter(lastSign.plusMillis(20)));
        estate.quorumSaid(System.nanoTime(), GivenEstate.revision(2), GivenEstate.reading(Map.of("epoch", epoch)));

        Operation.Put opening = Moves.opening(estate, estate.reading(), 5, "HolderLost");

        String startedAt = opening.value().replaceAll(".*\"startedAt\":\"([^\"]*)\".*", "$1");
        assertFalse(Instant.parse(startedAt).isAfter(lastSign.plusMillis(1)), startedAt);
    }

    @Test
    void whatAFailoverCostIsUnknownWithItsBoundAndNeverZero() {
        EstateState estate = heard(Map.of("epoch", GivenEstate.epoch(GivenEstate.BANDUNG, 4)));

        MoveDocument failover = written(Moves.opening(estate, estate.reading(), 5, "HolderLost"));

        assertNull(failover.lostBytes());
        Loss.Unknown loss =
                assertInstanceOf(Loss.Unknown.class, failover.parse().loss());
        assertEquals(100, loss.atLeast());
        assertEquals(Optional.empty(), loss.within(), "this replica never saw that primary");
    }

    @Test
    void aPlannedMoveProvesThatNothingWasLost() {
        EstateState estate = heard(Map.of(
                "epoch", GivenEstate.epoch(GivenEstate.BANDUNG, 4).replace("\"position\":100", "\"position\":0")));

        MoveDocument planned = written(Moves.opening(estate, estate.reading(), 5, "SwitchedOver"));

        assertEquals(new Loss.Known(0), planned.parse().loss());
        assertEquals(0, planned.lostBytes());
    }

    @Test
    void aRestoredQuorumWhoseHolderHasSinceFollowedThisCityMakesNoFailover() {
        PrimaryChange move = afterARestoreToEpoch3(4);

        assertEquals(Optional.of(JAKARTA), move.from());
        assertFalse(move.failover());
    }

    @Test
    void oneWhoseHolderHasNotRejoinedYetAwaitsItsReport() {
        PrimaryChange move = afterARestoreToEpoch3(3);

        assertEquals(Optional.of(GivenEstate.BANDUNG), move.from());
        assertInstanceOf(Loss.Unknown.class, move.loss());
    }

    /** Bandung held that epoch, and Jakarta the next, which is forgotten. */
    private static PrimaryChange afterARestoreToEpoch3(long permitOfBandung) {
        EstateState estate = heard(Map.of(
                "epoch", GivenEstate.epoch(GivenEstate.BANDUNG, 3).replace("\"position\":100", "\"position\":0"),
                "cities/bandung",
                        GivenEstate.beacon(GivenEstate.BANDUNG, "STANDBY", 100)
                                .replace("}", ",\"permitEpoch\":%d}".formatted(permitOfBandung))));
        return written(Moves.opening(estate, estate.reading(), 5, "QuorumWiped"))
                .parse();
    }

    @Test
    void whatTheOldPrimaryCountedIsWhatWasLost() {
        stored = MOVE.replace(
                "}", ",\"from\":\"bandung\",\"lossBound\":{\"atLeast\":3,\"atMost\":90,\"millis\":18000}}");
        moves().diverged(heard(Map.of("moves/4", stored)), 4, counted(1032, 1032), true);

        MoveDocument told = written((Operation.Put) sent.getFirst().then().getFirst());

        assertEquals(new Loss.Known(1032), told.parse().loss());
        assertEquals(List.of(1032L, 1032L), List.of(told.lostBytes(), told.divergedBytes()));
    }

    @Test
    void anOldPrimaryThatCannotTellWhereItsLogEndedLeavesItBounded() {
        stored = MOVE.replace(
                "}", ",\"from\":\"bandung\",\"lossBound\":{\"atLeast\":3,\"atMost\":90,\"millis\":18000}}");
        EstateState estate = heard(Map.of("moves/4", stored));
        moves().diverged(estate, 4, counted(0, 5000), true);
        MoveDocument told = written((Operation.Put) sent.getFirst().then().getFirst());

        assertEquals(
                new Loss.Unknown(3, OptionalLong.of(5000), Optional.empty()),
                told.parse().loss());

        stored = QuorumDocuments.write(told);
        assertTrue(moves().diverged(estate, 4, counted(0, 0), true));
        assertEquals(1, sent.size(), "it is told once: after a rewind there is nothing to count");
    }

    @Test
    void aCityThatWasAwayForTwoFailoversTellsOfItsOwn() {
        String own = MOVE.replace("}", ",\"from\":\"jakarta\"}").replace("\"to\":\"jakarta\"", "\"to\":\"bandung\"");
        String later = own.replace("\"epoch\":4", "\"epoch\":5")
                .replace("\"to\":\"bandung\",", "\"to\":\"surabaya\",")
                .replace("\"from\":\"jakarta\"", "\"from\":\"bandung\"");

        moves().diverged(heard(Map.of("moves/4", own, "moves/5", later)), 5, counted(7, 7), true);

        assertEquals(Set.of(KEY.moveKey(4)), written(sent.getFirst()));
    }

    @Test
    void aMoveEndedWhenItsPrimaryWasFirstSeenToStayHoweverLateThatIsWritten() {
        var clock = new TurnedClock();
        EstateState estate = GivenEstate.at(clock);
        GivenEstate.hears(estate, Map.of("moves/4", MOVE));
        Instant won = clock.now();
        estate.permitSeen(new Permit.Primary(4, won.plusSeconds(100)));
        for (Role role : List.of(Role.PRIMARY, Role.REPLICA, Role.PRIMARY, Role.PRIMARY)) {
            estate.observed(GivenEstate.look(clock.now(), false, GivenEstate.runs(role)));
            clock.passes(Duration.ofSeconds(10));
        }

        moves().complete(estate, 4);

        MoveDocument told = written((Operation.Put) sent.getFirst().then().getFirst());
        assertEquals(won.plusSeconds(20).toString(), told.completedAt());
    }

    private static EstateState promoted() {
        EstateState estate = heard(Map.of("moves/4", MOVE));
        estate.permitSeen(new Permit.Primary(4, Instant.now().plusSeconds(100)));
        estate.observed(GivenEstate.look(Instant.now(), false, GivenEstate.runs(Role.PRIMARY)));
        return estate;
    }

    private static Divergence counted(long atLeast, long atMost) {
        return new Divergence(1, Lsn.ZERO, new Lsn(atLeast), new Lsn(atMost), Optional.empty());
    }

    private static MoveDocument written(Operation.Put put) {
        return QuorumDocuments.read(put.value(), MoveDocument.class).orElseThrow();
    }

    private Moves moves() {
        return new Moves(quorum, new Sessions(quorum, client, OperatorClock.SYSTEM, Shard.DEFAULT, "siaga-system") {
            @Override
            public Optional<Proof> current(Duration length) {
                return Optional.of(new Proof(5, Instant.now(), System.nanoTime()));
            }
        });
    }

    private static Set<String> written(Txn txn) {
        return txn.then().stream()
                .map(Operation.Put.class::cast)
                .map(Operation.Put::key)
                .collect(Collectors.toSet());
    }
}
