package dev.siaga.estate;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
            Optional.empty());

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
