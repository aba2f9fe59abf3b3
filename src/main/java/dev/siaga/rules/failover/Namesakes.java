package dev.siaga.rules.failover;

import dev.siaga.rules.failover.Quorum.Reachable;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Two standbys stream under a name that commits wait for, and PostgreSQL takes the receipts of either. Nobody can ask
 * where the second one is. It may be in each city that doesn't tell who leads there.
 */
final class Namesakes {
    private Namesakes() {}

    /** Each such city may be alone with an acknowledged write from now on, until it is proved anew. */
    static Optional<FailoverDecision> toWriteDown(Snapshot s, Reachable q, EpochRecord record) {
        Receipts now = record.receipts();
        Receipts next = now;
        for (String name : streaming(s)) {
            for (City city : mayHaveIt(s, q, now)) {
                next = next.wider(city, name);
            }
        }
        return next.equals(now)
                ? Optional.empty()
                : Receiving.write(
                        record,
                        next,
                        "two standbys have one name: a city that isn't heard of may be alone with a commit");
    }

    /** A city that is missing in the record is left out: it proves nothing as it is. */
    private static List<City> mayHaveIt(Snapshot s, Reachable q, Receipts now) {
        return s.otherCities()
                .filter(city -> Receiving.leading(q, city).isEmpty())
                .filter(now.members()::containsKey)
                .toList();
    }

    /** The names that two have now. Only the primary's city sees them. */
    static Set<String> streaming(Snapshot s) {
        return s.evidence()
                .running(Member.Role.PRIMARY)
                .map(primary -> primary.followers().shared())
                .orElse(Set.of());
    }
}
