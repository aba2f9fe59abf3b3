package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.CandidateRanking.BY_LOG;

import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The cities that have answered the last suspicion with a seal, and what follows from what they have. */
record Answers(Estate estate, EpochRecord last, List<Beacon> told) {
    static Answers of(Snapshot s, Quorum.Reachable q, EpochRecord last) {
        return new Answers(s.estate(), last, List.copyOf(q.beacons().values()))
                .only(b -> b.seal().filter(seal -> seal.answers(last)).isPresent());
    }

    boolean from(City city) {
        return seal(city).isPresent();
    }

    Optional<Seal> seal(City city) {
        return told.stream().filter(b -> b.city().equals(city)).findFirst().flatMap(Beacon::seal);
    }

    Answers without(City city) {
        return only(b -> !b.city().equals(city));
    }

    /** Whether one of them has each write that was acknowledged. */
    boolean certain() {
        Map<City, Seal> sealed = told.stream()
                .collect(Collectors.toMap(Beacon::city, b -> b.seal().orElseThrow()));
        return sealed.containsKey(last.city()) && sealed.get(last.city()).whole()
                || last.receipts().waits() && last.receipts().coveredBy(sealed, estate.others(last.city()));
    }

    /** Only where somebody has answered. */
    Beacon furthest() {
        return told.stream().max(BY_LOG).orElseThrow();
    }

    /**
     * Who takes over: a city that has most. If none of those may be promoted, one with less will do where the cities
     * that have no more than it are enough to be certain: the rest was never acknowledged.
     */
    Optional<Beacon> best() {
        List<Beacon> enough = CandidateRanking.rank(estate, last, told).stream()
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
    Optional<Beacon> successor() {
        return best().filter(city -> city.position().compareTo(last.floor()) >= 0);
    }

    private Answers only(Predicate<Beacon> which) {
        return new Answers(estate, last, told.stream().filter(which).toList());
    }
}
