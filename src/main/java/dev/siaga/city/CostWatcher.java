package dev.siaga.city;

import dev.siaga.adapter.prometheus.OpenCost;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.api.v1alpha1.CityCosts;
import dev.siaga.api.v1alpha1.CityService;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.PerEstate;
import dev.siaga.rules.watch.Costs;
import dev.siaga.rules.watch.DayCosts;
import dev.siaga.rules.watch.Measured;
import io.fabric8.kubernetes.api.model.Pod;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Learns what a day of the city costs: from OpenCost's metrics, or from a price list. */
@Singleton
class CostWatcher implements Watcher {
    /** Prices change with the hour at most. What couldn't be measured is asked for again by the next look. */
    private static final Duration KNOWN_FOR = Duration.ofMinutes(2);

    private static final int HOURS = 24;

    private record Known(CityCosts asked, Instant at) {}

    private final CityValues values;
    private final EstatePods pods;
    private final PricedNodes priced;
    private final PerEstate<AtomicReference<Known>> known = new PerEstate<>(_ -> new AtomicReference<>());

    CostWatcher(CityValues values, EstatePods pods, PricedNodes priced) {
        this.values = values;
        this.pods = pods;
        this.priced = priced;
    }

    @Override
    public void look(EstateState estate, CityClusterSpec city) {
        CityCosts wanted = city.costs();
        if (wanted == null) {
            known.of(estate).set(null);
            estate.health().costing(Optional.empty());
            return;
        }
        Instant now = Instant.now();
        Known before = known.of(estate).get();
        if (before != null
                && before.asked().equals(wanted)
                && before.at().plus(KNOWN_FOR).isAfter(now)) {
            return;
        }
        Costs costs = parts(estate, city)
                .map(parts -> wanted.prometheus() == null
                        ? priced.costs(wanted, parts)
                        : measured(estate.key(), wanted, parts, now))
                .orElseGet(() -> Costs.unknown("its Pods aren't known yet"));
        estate.health().costing(Optional.of(costs));
        if (costs.day().isPresent()) {
            known.of(estate).set(new Known(wanted, now));
        }
    }

    /** The Pods that run of the database, and of each service. */
    record Parts(List<Pod> database, Map<String, List<Pod>> services) {}

    private Optional<Parts> parts(EstateState estate, CityClusterSpec city) {
        return pods.of(PodSelection.members(estate.local())).map(members -> {
            Map<String, List<Pod>> services = new TreeMap<>();
            Optional.ofNullable(city.services())
                    .orElse(List.of())
                    .forEach(service ->
                            services.put(service.name(), running(estate.key().namespace(), service)));
            return new Parts(members.stream().filter(CityNodes::stays).toList(), services);
        });
    }

    private List<Pod> running(String namespace, CityService service) {
        return Stream.of(Optional.of(service.main()), Optional.ofNullable(service.backup()))
                .flatMap(Optional::stream)
                .flatMap(kind -> pods.of(new PodSelection(namespace, kind.matchLabels())).stream())
                .flatMap(List::stream)
                .filter(CityNodes::stays)
                .distinct()
                .toList();
    }

    private Costs measured(EstateKey estate, CityCosts wanted, Parts parts, Instant now) {
        return switch (ask(estate, wanted, OpenCost.cluster(), now)) {
            case Measured.Unknown(String why) -> Costs.unknown(why);
            case Measured.Value(double anHour) -> {
                Map<String, Double> services = new TreeMap<>();
                parts.services()
                        .forEach(
                                (name, its) -> day(estate, wanted, its, now).ifPresent(day -> services.put(name, day)));
                yield Costs.of(new DayCosts(
                        wanted.currency(),
                        anHour * HOURS,
                        day(estate, wanted, parts.database(), now),
                        services,
                        wanted.perGigabyteOut() == null
                                ? ask(estate, wanted, OpenCost.gigabyteOut(), now)
                                        .known()
                                : OptionalDouble.of(wanted.perGigabyteOut())));
            }
        };
    }

    private OptionalDouble day(EstateKey estate, CityCosts wanted, List<Pod> some, Instant now) {
        if (some.isEmpty()) {
            return OptionalDouble.of(0);
        }
        List<String> names = new ArrayList<>();
        some.forEach(pod -> names.add(pod.getMetadata().getName()));
        OptionalDouble anHour = ask(estate, wanted, OpenCost.pods(estate.namespace(), names), now)
                .known();
        return anHour.isPresent() ? OptionalDouble.of(anHour.getAsDouble() * HOURS) : anHour;
    }

    private Measured ask(EstateKey estate, CityCosts wanted, String query, Instant now) {
        return values.of(estate.namespace(), wanted.prometheus(), query, now).atLeastZero();
    }
}
