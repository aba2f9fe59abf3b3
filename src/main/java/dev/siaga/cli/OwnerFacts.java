package dev.siaga.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.patroni.Maker;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.estate.LocalCity;
import dev.siaga.rules.failover.model.Timing;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Gathers what the doctor has to know of the operator that made a city's Patroni cluster. */
final class OwnerFacts {
    private OwnerFacts() {}

    /**
     * Of the maker that the manifest names, or else the labels of the members.
     *
     * @param policy the slowest timing that the FailoverPolicy allows
     * @param slots those that this city keeps for the others
     */
    static Facts.Owner of(
            Cluster cluster, LocalCity city, List<Pod> members, Timing.LockTiming policy, Collection<String> slots) {
        Maker maker = city.maker()
                .orElseGet(() -> Maker.of(members.stream()
                        .map(pod -> pod.getMetadata().getLabels())
                        .toList()));
        return new Facts.Owner(
                maker.word(),
                maker.refusal(),
                maker.place("ttl"),
                maker::toSet,
                FactFinder.known(() -> OwnersResource.of(cluster, maker, city.scope())
                        .flatMap(resource -> missing(cluster, city, maker, resource, policy, slots))),
                maker.apart(),
                maker.renames());
    }

    private static Optional<String> missing(
            Cluster cluster,
            LocalCity city,
            Maker maker,
            OwnersResource resource,
            Timing.LockTiming policy,
            Collection<String> slots) {
        // Where fencing agents can stop the primary, longer timeouts of Patroni are no fault.
        ObjectNode missing = OwnersSettings.missing(
                maker,
                resource.spec(),
                new PatroniObjects(cluster, city).settings(),
                Optional.of(policy).filter(_ -> maker.fencedByPatroni()),
                slots);
        return missing.isEmpty() ? Optional.empty() : Optional.of(OwnersSettings.remedy(resource, missing));
    }
}
