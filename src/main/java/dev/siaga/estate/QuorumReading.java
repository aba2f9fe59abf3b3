package dev.siaga.estate;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Outage;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.words.City;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One estate as one linearizable read of the quorum showed it, with the revisions that a transaction compares. A city's session is the
 * lease its beacon hangs on. {@code oldestBeacon} is the revision of the one that was written longest ago, the holder's left out. {@code setBack}: a city says that the
 * quorum was, or had seen a later revision than the one under which it could speak of the epoch; nobody can in a quorum that only goes on. Where
 * the epoch was begun since, the quorum had been empty, and everybody knew that.
 */
public record QuorumReading(
        Optional<Quorum.Holder> holder,
        Optional<EpochRecord> epoch,
        long epochRevision,
        Map<City, Heartbeat> beacons,
        long oldestBeacon,
        boolean setBack,
        Map<City, CityTraffic> traffic,
        Map<City, CityFindings> findings,
        List<PrimaryChange> moves,
        List<Outage> outages,
        LogicalSlots slots,
        Optional<String> unreadable) {
    public static final QuorumReading EMPTY = new QuorumReading(
            Optional.empty(),
            Optional.empty(),
            0,
            Map.of(),
            Long.MAX_VALUE,
            false,
            Map.of(),
            Map.of(),
            List.of(),
            List.of(),
            LogicalSlots.NONE,
            Optional.empty());

    /** What began an epoch. */
    public Optional<PrimaryChange> move(long began) {
        return moves.stream().filter(move -> move.epoch() == began).findFirst();
    }

    /** The last so many moves, and the outages inside epochs, newest first. An outage that the next epoch ended is in that one's row. */
    public List<PrimaryChange> history(int epochs) {
        Stream<PrimaryChange> inside = outages.stream()
                .filter(outage -> !outage.open() || moves.stream().noneMatch(move -> move.epoch() > outage.epoch()))
                .map(Outage::row);
        return Stream.concat(inside, moves.stream().limit(epochs))
                .sorted(Comparator.comparingLong(PrimaryChange::epoch).reversed())
                .toList();
    }

    /** The member that was last recorded as primary in an epoch. A city that won again and promoted nobody still has its old one. */
    public Optional<LastPrimary> lastPrimary(long in) {
        return outages.stream()
                .filter(outage -> outage.epoch() == in)
                .flatMap(outage -> outage.after().or(outage::before).stream())
                .findFirst()
                .or(() -> move(in).flatMap(move -> move.primaries()
                        .after()
                        .or(() -> move.primaries().before().filter(_ -> move.sameCity()))));
    }

    /** Where the last epoch's database is, or was: nowhere yet while its holder says that it still stands by. */
    Optional<City> primary() {
        return epoch.map(EpochRecord::city)
                .filter(city -> !beacons.containsKey(city) || beacons.get(city).role() != Heartbeat.Role.STANDBY);
    }

    /** The last epoch, if this city holds it. */
    public Optional<EpochRecord> heldBy(City city) {
        return holder.filter(h -> h.city().equals(city)).flatMap(h -> epoch.filter(e -> e.epoch() == h.epoch()));
    }

    /** The last epoch, if this city won it; it may have lost it since. */
    public Optional<EpochRecord> lastOf(City city) {
        return epoch.filter(last -> last.city().equals(city));
    }
}
