package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.KEY;

import dev.siaga.adapter.etcd.Etcd;
import dev.siaga.adapter.etcd.Grant;
import dev.siaga.adapter.etcd.KeyValue;
import dev.siaga.adapter.etcd.LeaseState;
import dev.siaga.adapter.etcd.Operation;
import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.adapter.etcd.Txn;
import dev.siaga.adapter.etcd.TxnResult;
import dev.siaga.engine.Engines;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.Shard;
import dev.siaga.operator.TurnedClock;
import dev.siaga.patroni.PatroniMembers;
import dev.siaga.patroni.PatroniParts;
import dev.siaga.quorum.Moves;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Jakarta's operator as far as it writes the history, on a clock of the test's. Its quorum takes every transaction. */
final class RecordedEstate {
    final TurnedClock clock = new TurnedClock(Instant.parse("2026-11-20T10:00:00Z"));
    /** Patroni's synchronous_standby_names. */
    Optional<String> names = Optional.empty();

    private final Map<String, String> documents = new HashMap<>();
    private final List<Pod> pods = new ArrayList<>();
    private final Etcd etcd = new Stored();
    private final Moves moves = new Moves(etcd, new Sessions(etcd, null, clock, Shard.DEFAULT, "siaga-system") {
        @Override
        public Optional<Proof> current(Duration length) {
            return Optional.of(new Proof(5, clock.now(), clock.nanoTime()));
        }
    });
    private final Engines engine = PatroniParts.with(new PatroniMembers(null, null) {
        @Override
        public Optional<List<Pod>> pods(LocalCity city) {
            return Optional.of(pods);
        }
    });
    private final LossReport loss = new LossReport(engine, moves);
    private final HistoryRecorder recorder = new HistoryRecorder(moves, engine);
    private EstateState estate = GivenEstate.at(clock);

    void wins(long epoch, String reason) {
        take(Moves.opening(estate, estate.reading(), epoch, reason));
        holds(JAKARTA, epoch);
        estate.permitSeen(new Permit.Primary(epoch, clock.now().plus(Duration.ofHours(1))));
    }

    /** The primary's last renewal has told the quorum this position. */
    void reports(long position) {
        documents.compute("epoch", (_, record) -> record.replaceFirst("\"position\":\\d+", "\"position\":" + position));
    }

    void losesToBandung(long epoch) {
        EstateState bandung = GivenEstate.of(KEY, GivenEstate.BANDUNG, clock);
        GivenEstate.hears(bandung, documents);
        take(Moves.opening(bandung, bandung.reading(), epoch, "HolderLost"));
        holds(GivenEstate.BANDUNG, epoch);
    }

    private void holds(City city, long epoch) {
        documents.put("holder", GivenEstate.holder(city, epoch));
        documents.put("epoch", GivenEstate.epoch(city, epoch));
        GivenEstate.hears(estate, documents);
    }

    /** The epoch's record tells that timeline 2 left timeline 1 there. */
    void forkedAt(long position) {
        inRecord("\"lineage\":[{\"timeline\":2,\"parent\":1,\"begunAt\":%d,\"epoch\":%d}]"
                .formatted(position, estate.reading().epoch().orElseThrow().epoch()));
    }

    void switchover(Instant begun, boolean open) {
        inRecord("\"handover\":{\"to\":\"bandung\",\"id\":\"x\",\"at\":\"%s\",\"open\":%b}".formatted(begun, open));
    }

    private void inRecord(String field) {
        var last = estate.reading().epoch().orElseThrow();
        documents.put("epoch", GivenEstate.epoch(last.city(), last.epoch()).replace("}", "," + field + "}"));
        GivenEstate.hears(estate, documents);
    }

    /** As log-end.py tags a member whose database was killed on timeline 1. */
    void killedAt(String member, long position) {
        pods.add(new PodBuilder()
                .withNewMetadata()
                .withName(member)
                .addToAnnotations("status", "{\"tags\":{\"siaga_log_end\":\"1:%s\"}}".formatted(new Lsn(position)))
                .endMetadata()
                .build());
    }

    void operatorRestarts() {
        Permit permit = estate.permit();
        estate = GivenEstate.at(clock);
        estate.permitSeen(permit);
        GivenEstate.hears(estate, documents);
    }

    /** One poll in each of so many seconds. */
    void shows(int seconds, Member... members) {
        for (int second = 0; second < seconds; second++) {
            var poll = GivenEstate.look(clock.now(), false, members);
            var settings = poll.settings()
                    .map(usual -> new Observation.Settings(
                            usual.timing(),
                            false,
                            false,
                            Optional.empty(),
                            Duration.ZERO,
                            Optional.empty(),
                            Observation.Writes.OPEN,
                            new Observation.SyncStandbyNames(names, true, false, Optional.empty())));
            estate.observed(new Observation.Observed(poll.at(), poll.members(), settings, Duration.ZERO));
            recorder.record(estate);
            loss.afterwards(estate);
            clock.passes(Duration.ofSeconds(1));
        }
    }

    /** The city reports what its members have beyond the fork, as it does before it follows. */
    void rejoins(Member... members) {
        var poll = GivenEstate.look(clock.now(), false, members);
        estate.observed(poll);
        var last = estate.reading().epoch().orElseThrow();
        Lsn fork = last.timelines().branches().getFirst().begunAt();
        loss.beforeRewind(estate, last.epoch(), poll.furthest().map(most -> Divergence.of(most, poll.members(), fork)));
    }

    /** As the status has it. */
    List<PrimaryChange> history() {
        return estate.reading().history(MoveHistory.KEPT);
    }

    private void take(Operation.Put put) {
        documents.put(put.key().substring(KEY.prefix().length()), put.value());
        GivenEstate.hears(estate, documents);
    }

    private final class Stored implements Etcd {
        @Override
        public QuorumAnswer<TxnResult> txn(Txn txn, Duration within) {
            txn.then().forEach(put -> take((Operation.Put) put));
            return new QuorumAnswer.Answered<>(new TxnResult(true, List.of()), GivenEstate.revision(1));
        }

        @Override
        public QuorumAnswer<Optional<KeyValue>> get(String key, Duration within) {
            return new QuorumAnswer.Answered<>(
                    Optional.ofNullable(documents.get(key.substring(KEY.prefix().length())))
                            .map(value -> new KeyValue(key, value, 1, 1, 1, 0)),
                    GivenEstate.revision(1));
        }

        @Override
        public QuorumAnswer<Grant> grant(Duration ttl, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<LeaseState> keepAlive(long lease, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<LeaseState.Gone> revoke(long lease, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<List<KeyValue>> range(String prefix, Duration within) {
            return silent();
        }

        @Override
        public QuorumAnswer<List<List<KeyValue>>> read(List<Operation> questions, Duration within) {
            return silent();
        }

        private static <T> QuorumAnswer<T> silent() {
            return new QuorumAnswer.Unavailable<>("not asked here", false);
        }
    }

    static Member.Running primary(String name, long timeline, String... standbys) {
        return member(name, Member.Role.PRIMARY, timeline, 100, Set.of(standbys));
    }

    static Member.Running replica(String name, long position) {
        return member(name, Member.Role.REPLICA, 1, position, Set.of());
    }

    static Member stopped(String name) {
        return new Member.Stopped(name, Member.State.STOPPED, "stopped", Optional.empty(), false);
    }

    private static Member.Running member(
            String name, Member.Role role, long timeline, long position, Set<String> standbys) {
        return new Member.Running(
                name,
                "10.0.0.7",
                role,
                timeline,
                new Lsn(position),
                false,
                Optional.of("7"),
                Optional.empty(),
                true,
                new Followers(standbys, standbys, Set.of(), Set.of()));
    }
}
