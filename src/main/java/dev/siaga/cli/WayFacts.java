package dev.siaga.cli;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.cli.doctor.Facts;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.watch.Ways;
import dev.siaga.rules.words.City;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The ways between the cities, as their operators have measured them and this city's API server tells it. */
final class WayFacts {
    private static final Pattern PRIVATE = Pattern.compile("(10|172\\.(1[6-9]|2\\d|3[01])|192\\.168)\\.\\d");

    private WayFacts() {}

    /** @param primary the city that holds primacy, if any does */
    static Facts.Commits of(List<CityCluster> clusters, City self, Estate estate, Optional<City> primary) {
        Map<City, Ways> all = new HashMap<>();
        clusters.forEach(cluster -> Optional.ofNullable(cluster.getStatus())
                .map(CityClusterStatus::ways)
                .ifPresent(ways -> all.put(new City(cluster.getMetadata().getName()), parsed(ways))));
        if (!all.containsKey(self)) {
            throw new Problem("this city's operator hasn't asked them yet");
        }
        SortedMap<String, String> known = new TreeMap<>();
        estate.cities().stream()
                .filter(city -> !city.equals(self))
                .forEach(city -> Ways.between(all, self, city)
                        .ifPresent(way -> known.put(city.name(), DurationText.ofMoment(way))));
        // Only this city's own measurements count: a firewall may be open in one direction.
        Map<Boolean, List<String>> silent = estate.cities().stream()
                .filter(city -> !city.equals(self)
                        && all.get(self)
                                .to()
                                .getOrDefault(city, Optional.empty())
                                .isEmpty())
                .collect(Collectors.partitioningBy(
                        city -> primary.equals(Optional.of(city)),
                        Collectors.mapping(City::name, Collectors.toList())));
        boolean nearer = known.size() < estate.cities().size() - 1;
        return new Facts.Commits(
                known,
                silent.get(true),
                silent.get(false),
                Ways.toNearest(
                                all,
                                self,
                                estate.cities(),
                                SyncStandbySet.needed(estate.cities().size()))
                        .map(way -> (nearer ? "at most " : "") + DurationText.ofMoment(way)));
    }

    /** Empty if the address belongs to no Service of this namespace. */
    static Optional<Facts.LoadBalancer> loadBalancer(
            List<Service> services, Estate.Upstream own, List<Pod> members, String scope) {
        String address = own.host();
        return services.stream()
                .filter(service -> PrimaryService.hosts(service).anyMatch(address::equals))
                .max(Comparator.comparing(service -> listens(service, own.port())))
                .map(service -> new Facts.LoadBalancer(
                        service.getMetadata().getName(),
                        service.getSpec().getLoadBalancerSourceRanges(),
                        PRIVATE.matcher(address).lookingAt()
                                || service.getMetadata().getAnnotations().entrySet().stream()
                                        .anyMatch(WayFacts::saysInternal),
                        PrimaryService.port(service).filter(_ -> !listens(service, own.port())),
                        members.isEmpty()
                                || ClusterObjects.leadsToThePrimary(service, scope)
                                || PrimaryService.leadsToThePrimary(service, members, scope)));
    }

    private static boolean listens(Service service, int port) {
        return service.getSpec().getPorts().stream().anyMatch(one -> one.getPort() == port);
    }

    /** The cities whose address is still the one that {@code init} writes when it sees none. */
    static List<String> placeholders(Estate estate) {
        return estate.cities().stream()
                .filter(city -> estate.upstreams().get(city).host().startsWith("change-me."))
                .map(City::name)
                .toList();
    }

    /** Azure has the word in the key, AWS and Google in the value. */
    private static boolean saysInternal(Map.Entry<String, String> annotation) {
        return annotation.getKey().endsWith("-internal")
                ? annotation.getValue().equals("true")
                : annotation.getValue().equalsIgnoreCase("internal");
    }

    private static Ways parsed(List<CityClusterStatus.Way> ways) {
        Map<City, Optional<Duration>> to = new HashMap<>();
        ways.forEach(way -> to.put(
                new City(way.city()),
                Optional.ofNullable(way.roundTrip()).map(text -> DurationText.parse("ways", text))));
        return new Ways(to);
    }
}
