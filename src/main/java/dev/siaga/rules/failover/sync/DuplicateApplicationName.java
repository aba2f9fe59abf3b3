package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Two standbys stream under a name that commits wait for, and PostgreSQL takes the receipts of either. Nobody can ask
 * where the second one is. It may be in each city that doesn't tell who leads there.
 */
public final class DuplicateApplicationName {
    private DuplicateApplicationName() {}

    /** Each such city may be alone with an acknowledged write from now on, until it is proved anew. */
    public static Optional<FailoverDecision> toWriteDown(Snapshot s, Reachable q, EpochRecord record) {
        SyncStandbySet now = record.syncStandbys();
        SyncStandbySet next = now;
        for (String name : streaming(s)) {
            for (City city : mayHaveIt(s, q, now)) {
                next = next.wider(city, name);
            }
        }
        return next.equals(now)
                ? Optional.empty()
                : SyncStandbySelection.write(
                        record,
                        next,
                        "two standbys have one name: a city that sends no heartbeat may be the only one with a commit");
    }

    /** A city that is missing in the record is left out: it proves nothing as it is. */
    private static List<City> mayHaveIt(Snapshot s, Reachable q, SyncStandbySet now) {
        return s.otherCities()
                .filter(city -> SyncStandbySelection.leading(q, city).isEmpty())
                .filter(now.members()::containsKey)
                .toList();
    }

    /** The names that two have now. Only the primary's city sees them. */
    static Set<String> streaming(Snapshot s) {
        return s.observation()
                .running(Member.Role.PRIMARY)
                .map(primary -> primary.followers().shared())
                .orElse(Set.of());
    }
}
