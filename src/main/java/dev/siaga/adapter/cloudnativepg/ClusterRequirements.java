package dev.siaga.adapter.cloudnativepg;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a Cluster must have, so that Siaga can promote it and point it at every other city. */
public final class ClusterRequirements {
    private ClusterRequirements() {}

    /** What it lacks, each with the remedy after a colon. */
    public static List<String> unmet(ClusterState cluster, Estate estate, City self) {
        String name = "the Cluster " + cluster.name();
        Stream<Optional<String>> own = Stream.of(
                when(
                        cluster.suspended(),
                        name + " is hibernated, or its reconciliation is disabled: remove that annotation"),
                when(cluster.delayed(), name + " delays its replay: remove spec.replica.minApplyDelay"),
                when(
                        cluster.slowRestart(),
                        name
                                + " would refuse connections for long when CloudNativePG restarts its primary: set spec.smartShutdownTimeout to 0, or spec.primaryUpdateStrategy to supervised"),
                when(
                        cluster.named(cluster.self()).isEmpty(),
                        "%s has no external cluster for itself: add one named %s to spec.externalClusters"
                                .formatted(name, cluster.self())),
                when(
                        cluster.at(Estate.Upstream.NOWHERE)
                                .filter(entry -> !entry.archive())
                                .isEmpty(),
                        name
                                + " has no external cluster with an unreachable address: add one with host 127.0.0.1, port 1 and no archive to spec.externalClusters"));
        Stream<Optional<String>> others = estate.others(self).stream().map(city -> entryOf(city, cluster, estate));
        return Stream.concat(own, others).flatMap(Optional::stream).toList();
    }

    private static Optional<String> entryOf(City city, ClusterState cluster, Estate estate) {
        Estate.Upstream address = estate.upstreams().get(city);
        Optional<ClusterState.External> entry = cluster.at(address);
        if (entry.isEmpty()) {
            return Optional.of(
                    "the Cluster %s has no external cluster for %s: add one with host %s and port %d to spec.externalClusters"
                            .formatted(cluster.name(), city, address.host(), address.port()));
        }
        return when(
                entry.get().applicationName(),
                "the external cluster %s sets application_name, so the primary can't tell this city's instances apart: remove that parameter"
                        .formatted(entry.get().name()));
    }

    private static Optional<String> when(boolean wrong, String fault) {
        return Optional.of(fault).filter(_ -> wrong);
    }
}
