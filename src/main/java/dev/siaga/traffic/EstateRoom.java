package dev.siaga.traffic;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.TrafficPlan;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.Origin;
import dev.siaga.rules.traffic.Origin.Destination;
import dev.siaga.rules.traffic.Peak;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.RoomSight;
import dev.siaga.rules.traffic.Route;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who uses which service of one estate, as this replica has seen it so far, and who of them comes to this city. One thread looks. */
final class EstateRoom {
    /** Who follows the primary, by a public name or by hand, has come by then: what is measured counts from then on. */
    private static final Duration TO_FOLLOW = Duration.ofMinutes(10);

    private record Seat(City city, String service) {}

    private record Reign(City now, Optional<City> before, Instant since) {}

    private final Map<Seat, Peak> peaks = new HashMap<>();
    private final Map<City, CityTraffic> told = new HashMap<>();
    private Optional<Reign> reign = Optional.empty();

    /**
     * Notes who makes how many requests, and tells the city's affairs.
     *
     * @param rooms how far each service of this city can be scaled, as far as that is known
     */
    void look(EstateState estate, CityCluster own, Map<String, Room> rooms, Instant now) {
        estate.health().roomed(rooms, sentTo(own));
        // A city that falls silent is taken to be as it was last heard of.
        told.putAll(estate.reading().traffic());
        told.put(estate.self(), estate.health().traffic());
        estate.reading().holder().map(Quorum.Holder::city).ifPresent(holder -> reigns(holder, now));
        for (TrafficPlan.Service service : estate.plan().services()) {
            for (City city : estate.estate().cities()) {
                CityTraffic traffic = told.getOrDefault(city, CityTraffic.UNKNOWN);
                boolean alone = !city.equals(estate.self()) || alone(estate, own, service.name(), now);
                if (alone && traffic.serves(service.name()) && !traffic.sentTo().containsKey(service.name())) {
                    peaks.merge(
                            new Seat(city, service.name()),
                            Peak.UNKNOWN.seen(traffic.load(service.name()), now),
                            (before, _) -> before.seen(traffic.load(service.name()), now));
                }
            }
        }
        Map<String, Double> loads = new HashMap<>();
        estate.plan()
                .services()
                .forEach(service ->
                        peak(estate.self(), service.name()).ifPresent(load -> loads.put(service.name(), load)));
        estate.health().peaked(loads);
    }

    /**
     * Whether this city's load counts as that of its own users. While guests are expected, it doesn't. But a first reading is taken until they are sent
     * here: without one, no room would be made for the city's own users.
     */
    private boolean alone(EstateState estate, CityCluster own, String service, Instant now) {
        List<Origin> guests = guests(estate, service, bounded(own), now);
        return peak(estate.self(), service).isPresent()
                ? guests.isEmpty()
                : guests.stream().noneMatch(guest -> guest.isAt(estate.self().name()));
    }

    private void reigns(City holder, Instant now) {
        if (reign.filter(known -> known.now().equals(holder)).isEmpty()) {
            reign = Optional.of(new Reign(holder, reign.map(Reign::now), now));
        }
    }

    /** What the reconciler has written of the routes, for a replica that doesn't lead decides none. */
    private static Map<String, String> sentTo(CityCluster own) {
        return Optional.ofNullable(own.getStatus()).map(CityClusterStatus::services).stream()
                .flatMap(List::stream)
                .filter(service -> service.route() != null && Route.of(service.route()) instanceof Route.ToCity)
                .collect(Collectors.toMap(CityClusterStatus.Service::name, CityClusterStatus.Service::route));
    }

    /** What there must be room for. */
    RoomSight sight(EstateState estate, CityCluster own, String service, Room room, Instant now) {
        CityTraffic here = told.getOrDefault(estate.self(), CityTraffic.UNKNOWN);
        boolean away =
                here.sentTo().containsKey(service) || here.services().containsKey(service) && !here.serves(service);
        return new RoomSight(
                room,
                peak(estate.self(), service),
                away,
                estate.plan().services().size() == 1 ? here.requestsPerSecond() : OptionalDouble.empty(),
                guests(estate, service, bounded(own), now));
    }

    private OptionalDouble peak(City city, String service) {
        return peaks.getOrDefault(new Seat(city, service), Peak.UNKNOWN).requests();
    }

    private static boolean bounded(CityCluster own) {
        return own.getSpec().capacity() != null;
    }

    private List<Origin> guests(EstateState estate, String service, boolean bounded, Instant now) {
        List<Origin> guests = new ArrayList<>(estate.plan().neighbours().stream()
                .map(city -> origin(estate, city, service, bounded))
                .filter(origin -> origin.comesTo(estate.self().name()))
                .toList());
        reign.filter(r ->
                        r.now().equals(estate.self()) && now.isBefore(r.since().plus(TO_FOLLOW)))
                .flatMap(Reign::before)
                .filter(before ->
                        guests.stream().noneMatch(guest -> guest.city().equals(before.name())))
                .map(before -> new Origin(before.name(), true, Optional.empty(), peak(before, service), List.of()))
                .ifPresent(guests::add);
        return guests;
    }

    private Origin origin(EstateState estate, TrafficPlan.Neighbour city, String service, boolean bounded) {
        CityTraffic traffic = told.getOrDefault(city.city(), CityTraffic.UNKNOWN);
        return new Origin(
                city.city().name(),
                !traffic.services().containsKey(service) || traffic.serves(service),
                Optional.ofNullable(traffic.sentTo().get(service)),
                peak(city.city(), service),
                order(estate, city)
                        .map(to -> destination(estate, to, service, bounded))
                        .toList());
    }

    /** Without a database, users go to the primary city first. */
    private static Stream<City> order(EstateState estate, TrafficPlan.Neighbour city) {
        boolean dead = Optional.ofNullable(estate.reading().beacons().get(city.city()))
                .filter(heartbeat -> heartbeat.healthy() == 0)
                .isPresent();
        Optional<City> primary =
                estate.reading().holder().map(Quorum.Holder::city).filter(city.nearest()::contains);
        return dead ? Stream.concat(primary.stream(), city.nearest().stream()).distinct() : city.nearest().stream();
    }

    private Destination destination(EstateState estate, City to, String service, boolean bounded) {
        CityTraffic traffic = told.getOrDefault(to, CityTraffic.UNKNOWN);
        boolean limited = to.equals(estate.self())
                ? bounded
                : estate.plan().neighbours().stream().anyMatch(n -> n.city().equals(to) && n.bounded());
        return new Destination(to.name(), traffic.serves(service), limited, traffic.spare());
    }
}
