package dev.siaga.rules.failover.sync;

import static dev.siaga.rules.failover.eligibility.CandidateRanking.BY_LOG;

import dev.siaga.rules.failover.eligibility.CandidateRanking;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.WalReceiverStopped;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The cities that have answered the last suspicion with a seal, and what follows from what they have. */
record SyncQuorum(Estate estate, EpochRecord last, List<Heartbeat> told) {
    static SyncQuorum of(Snapshot s, Quorum.Reachable q, EpochRecord last) {
        return new SyncQuorum(s.estate(), last, List.copyOf(q.heartbeats().values()))
                .only(b -> b.receiverStopped()
                        .filter(receiverStopped -> receiverStopped.answers(last))
                        .isPresent());
    }

    boolean from(City city) {
        return receiverStopped(city).isPresent();
    }

    Optional<WalReceiverStopped> receiverStopped(City city) {
        return told.stream().filter(b -> b.city().equals(city)).findFirst().flatMap(Heartbeat::receiverStopped);
    }

    SyncQuorum without(City city) {
        return only(b -> !b.city().equals(city));
    }

    /** Whether one of them has each write that was acknowledged. */
    boolean certain() {
        Map<City, WalReceiverStopped> stoppedReceiving = told.stream()
                .collect(Collectors.toMap(
                        Heartbeat::city, b -> b.receiverStopped().orElseThrow()));
        return stoppedReceiving.containsKey(last.city())
                        && stoppedReceiving.get(last.city()).whole()
                || last.syncStandbys().waits()
                        && last.syncStandbys().coveredBy(stoppedReceiving, estate.others(last.city()));
    }

    /** Only where somebody has answered. */
    Heartbeat furthest() {
        return told.stream().max(BY_LOG).orElseThrow();
    }

    /**
     * Who takes over: a city that has most. If none of those may be promoted, one with less will do where the cities
     * that have no more than it are enough to be certain: the rest was never acknowledged.
     */
    Optional<Heartbeat> best() {
        List<Heartbeat> enough = CandidateRanking.rank(estate, last, told).stream()
                .filter(b -> only(other -> BY_LOG.compare(other, b) <= 0).certain())
                .toList();
        return enough.stream()
                .filter(b -> BY_LOG.compare(b, furthest()) >= 0)
                .findFirst()
                .or(() -> enough.stream().findFirst());
    }

    /**
     * The same, if it has reached the recovery point. One that hasn't may lack acknowledged writes after all: while no
     * standby streams, Patroni doesn't show whether commits still wait.
     */
    Optional<Heartbeat> successor() {
        return best().filter(city -> city.position().compareTo(last.floor()) >= 0);
    }

    private SyncQuorum only(Predicate<Heartbeat> which) {
        return new SyncQuorum(estate, last, told.stream().filter(which).toList());
    }
}
