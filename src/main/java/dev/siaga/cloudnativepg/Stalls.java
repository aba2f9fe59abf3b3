package dev.siaga.cloudnativepg;

import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.cloudnativepg.ClusterState;
import dev.siaga.engine.Polls;
import dev.siaga.estate.EstateState;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Stall;
import java.util.List;
import java.util.Optional;

/**
 * Finds a designated primary that receives no WAL, and whether the primary city still has what it needs. Replicas inside
 * a city have slots of CloudNativePG, and are its business.
 */
final class Stalls {
    private Stalls() {}

    static void update(EstateState estate, Optional<ClusterState> cluster, List<InstanceReport> reports) {
        if (cluster.isEmpty() || estate.permit() instanceof Permit.Recloning) {
            return; // what was seen last tells why the city is cloned
        }
        estate.health()
                .keepsWal(reports.stream()
                        .filter(report -> report.member().writes())
                        .flatMap(report -> report.database().stream())
                        .findFirst()
                        .flatMap(DatabaseStatus::oldestWal)
                        .filter(oldest -> estate.reading().beacons().values().stream()
                                .anyMatch(city -> oldest.aheadOf(city.position()) > 0)));

        Optional<InstanceReport> leader = reports.stream()
                .filter(report -> report.member().running(Member.Role.STANDBY_LEADER)
                        && cluster.get().replica())
                .findFirst();
        Optional<Stall.Place> place = leader.flatMap(report -> place(estate, cluster.get(), report));

        boolean wanted = cluster.get().delayed()
                || reports.stream()
                        .flatMap(report -> report.database().flatMap(DatabaseStatus::standby).stream())
                        .anyMatch(DatabaseStatus.Standby::replayPaused);
        estate.replication()
                .stalls()
                .seen(
                        place.stream().toList(),
                        _ -> Polls.oldestWalOfPrimary(
                                estate, estate.snapshot(estate.clock().now())),
                        wanted);
    }

    /** Each vain try looks like a stream for a moment. So a stall ends only when the instance has received something. */
    private static Optional<Stall.Place> place(EstateState estate, ClusterState cluster, InstanceReport leader) {
        DatabaseStatus database = leader.database().orElseThrow();
        String name = leader.member().name();
        var place = new Stall.Place(
                name,
                database.position(),
                name,
                estate.permit().epoch(),
                cluster.sourceEntry().filter(ClusterState.External::archive).isPresent()
                        ? Stall.Kind.RESTORES
                        : Stall.Kind.RUNS);
        boolean known = estate.replication().stalls().stalls().stream()
                .map(Stall::place)
                .anyMatch(place::equals);
        return Optional.of(place).filter(_ -> known || !database.streaming());
    }
}
