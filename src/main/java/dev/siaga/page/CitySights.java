package dev.siaga.page;

import dev.siaga.api.v1alpha1.CityCapacity;
import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.api.v1alpha1.CityService;
import dev.siaga.estate.CapacityMapping;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.ReplicationView;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.page.CitySight;
import dev.siaga.rules.page.ServiceLine;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.Serving;
import dev.siaga.rules.watch.CityFindings;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Reason;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.City;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;

/** One city as it is seen now: the own one by its last look, another by its beacon; empty while it isn't heard of. */
@Singleton
class CitySights {
    /** Older looks prove nothing; the same as for readiness. */
    private static final Duration FRESH = Duration.ofSeconds(15);

    private final EstateRegistry estates;

    CitySights(EstateRegistry estates) {
        this.estates = estates;
    }

    Optional<CitySight> look(EstateView estate, City city, Snapshot seen, Availability availability) {
        Availability.Claim claim = availability.claimOf(city.name());
        boolean own = city.equals(seen.self());
        if (own) {
            return seen.observation() instanceof Observation.Observed o
                            && o.at().plus(FRESH).isAfter(seen.now())
                    ? Optional.of(sight(estate, estate.report(seen.now()), seen, claim))
                    : Optional.empty();
        }
        return seen.quorum() instanceof Quorum.Reachable q
                ? Optional.ofNullable(q.heartbeats().get(city)).map(heartbeat -> sight(estate, heartbeat, seen, claim))
                : Optional.empty();
    }

    private CitySight sight(EstateView estate, Heartbeat b, Snapshot seen, Availability.Claim claim) {
        boolean own = b.city().equals(seen.self());
        CityFindings found =
                own ? estate.findings() : estate.reading().findings().getOrDefault(b.city(), CityFindings.NONE);
        CityTraffic traffic = own
                ? estate.health().traffic()
                : estate.reading().traffic().getOrDefault(b.city(), CityTraffic.UNKNOWN);
        ReplicationView replication = ReplicationView.of(estate, b, found.streaming());
        Optional<CityCluster> cluster = estates.cluster(estate.key(), b.city());
        boolean holds = seen.quorum() instanceof Quorum.Reachable q && q.holds(b.city());
        return new CitySight(
                role(b.role(), claim),
                b.members(),
                b.healthy(),
                holds,
                b.ineligibleReason().isEmpty(),
                replication.finding().reason() == Reason.BEYOND_RECOVERY_POINT
                        || replication.finding().reason() == Reason.REPLAY_BEHIND,
                found.streaming(),
                load(cluster, traffic, found),
                holds
                        ? OptionalDouble.empty()
                        : Lines.optional(estate.reading()
                                .epoch()
                                .map(e -> e.position().aheadOf(b.replayed()))
                                .orElse(null)),
                holds
                        ? OptionalDouble.empty()
                        : Lines.optional(
                                replication.lag().map(Duration::toSeconds).orElse(null)),
                services(cluster, traffic, own),
                weaknesses(b, found, replication),
                ShownCosts.of(cluster, found.costs()));
    }

    static CitySight.Load load(Optional<CityCluster> cluster, CityTraffic traffic, CityFindings found) {
        Optional<CityCapacity> capacity = cluster.map(c -> c.getSpec().capacity());
        return new CitySight.Load(
                traffic.requestsPerSecond(),
                Lines.optional(
                        capacity.map(c -> CapacityMapping.of(c, traffic).line()).orElse(null)),
                traffic.answered().p50(),
                traffic.answered().p95(),
                traffic.answered().p99(),
                bad(found.load()),
                bad(found.latency()));
    }

    /** Those of the manifest, and those that the city tells of. */
    private static List<ServiceLine> services(Optional<CityCluster> cluster, CityTraffic traffic, boolean own) {
        Set<String> names = new TreeSet<>(traffic.services().keySet());
        cluster.map(c -> c.getSpec().services()).stream()
                .flatMap(List::stream)
                .map(CityService::name)
                .forEach(names::add);
        return names.stream()
                .map(name -> new ServiceLine(
                        name, serving(traffic.services(), name), own ? route(cluster, name) : Optional.empty(), true))
                .toList();
    }

    private static ServiceLine.Serving serving(Map<String, Serving> services, String name) {
        return switch (services.get(name)) {
            case MAIN -> ServiceLine.Serving.MAIN;
            case BACKUP -> ServiceLine.Serving.BACKUP;
            case NONE -> ServiceLine.Serving.NONE;
            case null -> ServiceLine.Serving.UNKNOWN;
        };
    }

    private static Optional<String> route(Optional<CityCluster> cluster, String name) {
        return cluster.map(CityCluster::getStatus).map(CityClusterStatus::services).stream()
                .flatMap(List::stream)
                .filter(s -> name.equals(s.name()))
                .findFirst()
                .map(CityClusterStatus.Service::route);
    }

    private static List<String> weaknesses(Heartbeat b, CityFindings found, ReplicationView replication) {
        List<String> all = new ArrayList<>();
        b.ineligibleReason().ifPresent(all::add);
        b.standing().crowded().ifPresent(all::add);
        if (replication.finding().bad()) {
            all.add(replication.finding().message());
        }
        found.latency().filter(Finding::bad).map(Finding::message).ifPresent(all::add);
        all.addAll(b.standing().degraded());
        return all;
    }

    private static boolean bad(Optional<Finding> finding) {
        return finding.filter(Finding::bad).isPresent();
    }

    private static CitySight.Role role(Heartbeat.Role role, Availability.Claim claim) {
        return switch (role) {
            case PRIMARY ->
                switch (claim) {
                    case PRIMARY -> CitySight.Role.PRIMARY;
                    case OLD_PRIMARY -> CitySight.Role.FORMER;
                    case NOT_WRITING -> CitySight.Role.NOTWRITING;
                    case UNKNOWN -> CitySight.Role.UNKNOWN;
                };
            case STANDBY -> CitySight.Role.STANDBY;
            case READ_ONLY -> CitySight.Role.READONLY;
            case UNKNOWN -> CitySight.Role.UNKNOWN;
        };
    }
}
