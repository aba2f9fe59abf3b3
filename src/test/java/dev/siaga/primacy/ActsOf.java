package dev.siaga.primacy;

import dev.siaga.adapter.patroni.PatroniClient;
import dev.siaga.city.MakersResource;
import dev.siaga.estate.QuorumReading;
import dev.siaga.rules.failover.FailoverDecision;
import java.util.Optional;
import java.util.function.BiFunction;

/** The product's acts, for a replica that the simulation made. */
public final class ActsOf {
    private ActsOf() {}

    public static BiFunction<QuorumReading, FailoverDecision, Optional<String>> replica(
            Replica replica, PatroniClient patroni) {
        var acts = new FailoverActs(
                replica.primacy(),
                replica.standingBy(),
                patroni,
                replica.members(),
                replica.observer(),
                new MakersResource(null, null, replica.members()),
                replica.moves(),
                replica.recloning(),
                replica.adoptions(),
                replica.notes());
        var gated = new GatedActs(acts, replica.inspector(), replica.members(), replica.moves());
        return (basis, decision) -> gated.perform(replica.runtime(), basis, decision);
    }
}
