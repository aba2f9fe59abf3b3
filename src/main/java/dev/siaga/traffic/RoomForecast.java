package dev.siaga.traffic;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Scaling;
import dev.siaga.estate.EstateView;
import dev.siaga.estate.TrafficPlan;
import dev.siaga.rules.traffic.CityTraffic;
import dev.siaga.rules.traffic.Origin;
import dev.siaga.rules.traffic.Origin.Destination;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** Where the users of a city would go if it were lost now, and how many replicas that takes there. */
public final class RoomForecast {
    private RoomForecast() {}

    /** Of the services that say what scales them, here or there. */
    public static List<Scaling> ifLost(EstateView estate, City lost) {
        return estate.plan().services().stream()
                .map(TrafficPlan.Service::name)
                .sorted()
                .flatMap(service -> ifLost(estate, lost, service).stream())
                .toList();
    }

    private static Optional<Scaling> ifLost(EstateView estate, City lost, String service) {
        OptionalDouble load = traffic(estate, lost).load(service);
        List<Destination> order = order(estate, lost)
                .map(city -> new Destination(
                        city.name(),
                        traffic(estate, city).serves(service),
                        bounded(estate, city),
                        traffic(estate, city).spare()))
                .toList();
        Optional<String> next = new Origin(lost.name(), false, Optional.empty(), load, order).next();
        if (load.isEmpty()) {
            return Optional.empty();
        }
        if (next.isEmpty()) {
            boolean scales = order.stream()
                    .anyMatch(to -> traffic(estate, new City(to.city())).rooms().containsKey(service));
            return scales ? Optional.of(new Scaling(service, null, null, null, null)) : Optional.empty();
        }
        CityTraffic there = traffic(estate, new City(next.get()));
        return Optional.ofNullable(there.rooms().get(service)).map(room -> {
            int needed = room.needed(load.getAsDouble() + there.load(service).orElse(0));
            return new Scaling(service, next.get(), room.ready(), scaled(room, needed), needed);
        });
    }

    /** Nobody is scaled down for that, and nothing beyond what there can be. */
    private static int scaled(Room room, int needed) {
        return Math.max(room.ready(), Math.min(room.most(), needed));
    }

    private static Stream<City> order(EstateView estate, City lost) {
        return lost.equals(estate.self())
                ? estate.plan().neighbours().stream()
                        .filter(to -> !to.gateways().isEmpty())
                        .map(TrafficPlan.Neighbour::city)
                : estate.plan().neighbours().stream()
                        .filter(city -> city.city().equals(lost))
                        .flatMap(city -> city.nearest().stream());
    }

    private static boolean bounded(EstateView estate, City city) {
        return city.equals(estate.self())
                ? estate.health().traffic().spare().isPresent()
                : estate.plan().neighbours().stream().anyMatch(n -> n.city().equals(city) && n.bounded());
    }

    private static CityTraffic traffic(EstateView estate, City city) {
        return city.equals(estate.self())
                ? estate.health().traffic()
                : estate.reading().traffic().getOrDefault(city, CityTraffic.UNKNOWN);
    }
}
