package dev.siaga.estate;

import dev.siaga.adapter.patroni.Retention;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Divergence;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Stall;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Which of the city's members receive no WAL, and since when. Only time between two looks counts. */
public final class StallSight {
    private final OperatorClock clock;
    private final Map<Stall.Place, Long> since = new HashMap<>();
    private final Map<Stall.Place, Long> unkeptSince = new HashMap<>();
    private final Map<String, Integer> clones = new HashMap<>();
    private long epoch;
    private volatile boolean withoutArchive;
    private Optional<Divergence> rewind = Optional.empty();
    private volatile List<Stall> stalls = List.of();

    StallSight(OperatorClock clock) {
        this.clock = clock;
    }

    /**
     * Records the members that receive no WAL now.
     *
     * @param oldestWal where the WAL begins that a member's source still has; empty if that is unknown
     * @param oldDataWanted a human has delayed or paused the replay, for example to rescue rows. Then nothing is cloned
     */
    public void seen(List<Stall.Place> places, Function<Stall.Place, Optional<Lsn>> oldestWal, boolean oldDataWanted) {
        seen(
                places,
                places.stream()
                        .filter(place -> !oldDataWanted
                                && oldestWal
                                        .apply(place)
                                        .filter(oldest -> oldest.aheadOf(place.position()) > 0)
                                        .isPresent())
                        .collect(Collectors.toSet()));
    }

    /** @param unkept the places whose WAL nobody has any more */
    public synchronized void seen(List<Stall.Place> places, Set<Stall.Place> unkept) {
        long now = clock.nanoTime();
        since.keySet().retainAll(places);
        unkeptSince.keySet().retainAll(unkept);
        for (Stall.Place place : places) {
            since.putIfAbsent(place, now);
            if (place.epoch() != epoch) {
                epoch = place.epoch();
                clones.clear();
            }
        }
        unkept.forEach(place -> unkeptSince.putIfAbsent(place, now));
        stalls = places.stream()
                .map(place -> new Stall(
                        place,
                        Duration.ofNanos(now - since.get(place)),
                        Duration.ofNanos(now - unkeptSince.getOrDefault(place, now)),
                        clones.getOrDefault(place.member(), 0)))
                .toList();
    }

    /** A member without a stream has shown whether it has a {@code restore_command}. */
    public void restores(boolean fromArchive) {
        withoutArchive = !fromArchive;
    }

    /**
     * The city turns to a new primary with what only it has, so Patroni will rewind it. With an archive its start may
     * then take any time, and nobody sees whether it gets on.
     */
    public synchronized void turns(Divergence own) {
        rewind = Optional.of(own).filter(_ -> withoutArchive && own.atMost() > 0);
    }

    /** The rewind is over when a member has got through it, or is cloned: the start of a clone may take long too. */
    synchronized void looked(Observation seen) {
        rewind = rewind.filter(own -> seen.members().stream().noneMatch(member -> switch (member) {
            case Member.Running running -> running.position().aheadOf(own.end()) > Retention.SEGMENT;
            case Member.Stopped stopped -> stopped.cloning();
            default -> false;
        }));
    }

    /**
     * From where on the city needs WAL to get through that rewind. Empty for good once the primary was seen to keep
     * that WAL: the rewind copies it, so a start that takes long is a long recovery.
     */
    public synchronized Optional<Lsn> rewound(Optional<Lsn> keptByPrimary) {
        rewind = rewind.filter(own ->
                keptByPrimary.filter(from -> from.aheadOf(own.left()) == 0).isEmpty());
        return rewind.map(Divergence::left);
    }

    /** Patroni was told to clone it: no second order goes by the same looks. */
    public synchronized void cloned(String member) {
        if (since.keySet().removeIf(place -> place.member().equals(member))) {
            clones.merge(member, 1, Integer::sum);
        }
        unkeptSince.keySet().retainAll(since.keySet());
        stalls = stalls.stream()
                .filter(stall -> since.containsKey(stall.place()))
                .toList();
    }

    /** All members were made anew. */
    public synchronized void recloned() {
        rewind = Optional.empty();
        stalls.forEach(stall -> cloned(stall.place().member()));
    }

    public List<Stall> stalls() {
        return stalls;
    }
}
