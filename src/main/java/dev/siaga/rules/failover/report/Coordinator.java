package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.words.City;
import java.util.Optional;

/** Who acts for the whole estate where one city must. */
public final class Coordinator {
    private Coordinator() {}

    /** The holder, if it lives; else the first living city in the policy's order. Nobody who can't see the quorum. */
    public static Optional<City> of(Estate estate, Quorum quorum) {
        return switch (quorum) {
            case Quorum.Unreachable _ -> Optional.empty();
            case Quorum.Reachable seen ->
                seen.holder()
                        .map(Quorum.Holder::city)
                        .filter(seen.heartbeats()::containsKey)
                        .or(() -> estate.cities().stream()
                                .filter(seen.heartbeats()::containsKey)
                                .findFirst());
        };
    }
}
