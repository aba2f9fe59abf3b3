package dev.siaga.citycluster;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.api.v1alpha1.CityClusterStatus.Way;
import dev.siaga.estate.EstateView;
import dev.siaga.operator.Conditions;
import dev.siaga.operator.DurationText;
import dev.siaga.placement.CityPlacement;
import dev.siaga.placement.PlacementStatus;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.watch.Ways;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Makes a CityCluster's status from the city's beacon, or from what its own operator sees. */
final class CityStatusFactory {
    private static final Duration REFRESH = Duration.ofSeconds(30);

    private CityStatusFactory() {}

    static CityClusterStatus of(
            CityCluster city,
            City name,
            EstateView estate,
            CityPlacement.Report placed,
            ServiceStatuses services,
            Instant now) {
        Optional<Heartbeat> heartbeat = name.equals(estate.self())
                ? Optional.of(estate.report(now))
                : Optional.ofNullable(estate.reading().beacons().get(name));
        return heartbeat.map(b -> heard(city, b, estate, placed, services, now)).orElseGet(() -> silent(city, name));
    }

    static CityClusterStatus unlisted(CityCluster city) {
        Conditions conditions = conditions(city);
        return empty(
                city,
                List.of(conditions.unknown(
                        "Reachable",
                        "NotListed",
                        "no FailoverPolicy of this namespace lists this city: add it to spec.cities")));
    }

    /** Positions grow all the time: alone they are written every half minute at most. */
    static boolean worthWriting(CityClusterStatus before, CityClusterStatus now) {
        if (before == null || now.lastSeen() == null) {
            return !Objects.equals(before, now);
        }
        boolean due = before.lastSeen() == null
                || Duration.between(Instant.parse(before.lastSeen()), Instant.parse(now.lastSeen()))
                                .compareTo(REFRESH)
                        >= 0;
        return due || !steady(before).equals(steady(now));
    }

    private static List<Object> steady(CityClusterStatus s) {
        return List.of(
                Optional.ofNullable(s.observedGeneration()),
                Optional.ofNullable(s.role()),
                Optional.ofNullable(s.members()),
                Optional.ofNullable(s.maker()),
                Optional.ofNullable(s.timeline()),
                Optional.ofNullable(s.systemIdentifier()),
                Optional.ofNullable(s.placement()),
                Optional.ofNullable(s.servicePlacement()),
                Optional.ofNullable(s.services()),
                CityConditions.steady(s.conditions()));
    }

    private static CityClusterStatus heard(
            CityCluster city,
            Heartbeat b,
            EstateView estate,
            CityPlacement.Report placed,
            ServiceStatuses services,
            Instant now) {
        CityConditions watched = CityConditions.of(city, b, estate);
        Optional<EstateView.Health> own =
                Optional.of(estate.health()).filter(_ -> b.city().equals(estate.self()));
        return new CityClusterStatus(
                city.getMetadata().getGeneration(),
                role(b),
                b.healthy() + "/" + b.members(),
                watched.found().maker().orElse(null),
                b.timeline() == 0 ? null : b.timeline(),
                b.position().toString(),
                estate.reading()
                        .epoch()
                        .map(e -> e.position().aheadOf(b.replayed()))
                        .orElse(null),
                watched.lag().map(Duration::toSeconds).orElse(null),
                b.systemIdentifier().orElse(null),
                permitUntil(b, estate),
                now.truncatedTo(ChronoUnit.SECONDS).toString(),
                PlacementStatus.ofMembers(placed),
                PlacementStatus.ofServices(placed),
                services.services().isEmpty() ? null : services.services(),
                ways(watched.found().ways()),
                Stream.concat(
                                conditionsOf(city, b, placed, services, own).stream(),
                                watched.conditions(conditions(city)).stream())
                        .toList(),
                CostStatus.of(watched.found().costs(), estate));
    }

    private static List<Condition> conditionsOf(
            CityCluster city,
            Heartbeat b,
            CityPlacement.Report placed,
            ServiceStatuses services,
            Optional<EstateView.Health> own) {
        Conditions conditions = conditions(city);
        List<Condition> all = new ArrayList<>();
        all.add(conditions.of("Reachable", true, "Heard", "the city's operator reports to the quorum"));
        all.add(conditions.of(
                "Fenceable",
                b.ineligibleReason().isEmpty(),
                b.ineligibleReason().isEmpty() ? "Sound" : "FenceUnsound",
                b.ineligibleReason().orElse("the city stops accepting writes when its permit expires")));
        all.addAll(PlacementStatus.conditions(conditions, b, placed));
        services.condition(conditions).ifPresent(all::add);
        own.flatMap(EstateView.Health::scaled)
                .map(found -> CityConditions.condition(conditions, CityConditions.SCALED, found))
                .ifPresent(all::add);
        own.flatMap(EstateView.Health::poolers)
                .map(found -> CityConditions.condition(conditions, CityConditions.POOLERS, found))
                .ifPresent(all::add);
        return all;
    }

    private static CityClusterStatus silent(CityCluster city, City name) {
        Conditions conditions = conditions(city);
        String silent = name + " sends no heartbeat to the quorum";
        Stream<Condition> unknown = Stream.concat(
                        Stream.of("Fenceable", "Placed"), CityConditions.wanted(city.getSpec()).stream())
                .map(type -> conditions.unknown(type, "Silent", silent));
        return empty(
                city,
                Stream.concat(Stream.of(conditions.of("Reachable", false, "Silent", silent)), unknown)
                        .toList());
    }

    private static CityClusterStatus empty(CityCluster city, List<Condition> conditions) {
        return new CityClusterStatus(
                city.getMetadata().getGeneration(),
                "Unknown",
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                conditions,
                null);
    }

    private static List<Way> ways(Ways known) {
        List<Way> all = known.to().entrySet().stream()
                .map(way -> new Way(
                        way.getKey().name(),
                        way.getValue().map(DurationText::ofMoment).orElse(null)))
                .sorted(Comparator.comparing(Way::city))
                .toList();
        return all.isEmpty() ? null : all;
    }

    private static String permitUntil(Heartbeat b, EstateView estate) {
        return b.city().equals(estate.self()) && estate.permit() instanceof Permit.Primary p
                ? p.until().truncatedTo(ChronoUnit.SECONDS).toString()
                : null;
    }

    private static String role(Heartbeat b) {
        return switch (b.role()) {
            case PRIMARY -> "Primary";
            case STANDBY -> "Standby";
            case READ_ONLY -> "ReadOnly";
            case UNKNOWN -> "Unknown";
        };
    }

    private static Conditions conditions(CityCluster city) {
        return new Conditions(
                city.getStatus() == null ? null : city.getStatus().conditions(),
                city.getMetadata().getGeneration());
    }
}
