package dev.siaga.traffic;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.api.v1alpha1.CityClusterStatus;
import dev.siaga.estate.Entrances;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.TrafficPlan;
import dev.siaga.operator.Lead;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import dev.siaga.rules.traffic.Route;
import dev.siaga.rules.traffic.RouteState;
import dev.siaga.traffic.EstateRouting.Routed;
import dev.siaga.traffic.Slices.Entrance;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Leads this city's users to what serves them, in the replica that leads: the Services {@code <policy>-<service>}, to which users connect, and
 * {@code <policy>-<service>-local}, which is what the city's gateway stands in front of and only ever leads to the city's own instances, so
 * that users from elsewhere are not sent on. What can't be written now is written later; meanwhile all lead where they led.
 */
@Singleton
public class ServiceRouting {
    private static final Duration TURN = Duration.ofMillis(250);
    private static final String PORT = "service";

    private final EstateRegistry estates;
    private final ServiceWatch watch;
    private final EstateSlices slices;
    private final RouteReports reports;
    private final Lead lead;
    private final Refusals refusals;
    private final Scheduler scheduler;

    private final Map<EstateKey, EstateRouting> routings = new ConcurrentHashMap<>();

    ServiceRouting(
            EstateRegistry estates,
            ServiceWatch watch,
            EstateSlices slices,
            RouteReports reports,
            Lead lead,
            Refusals refusals,
            Scheduler scheduler) {
        this.estates = estates;
        this.watch = watch;
        this.slices = slices;
        this.reports = reports;
        this.lead = lead;
        this.refusals = refusals;
        this.scheduler = scheduler;
    }

    void start(@Observes StartupEvent started) {
        scheduler.every("service-routing", TURN, WorkQueue.Priority.URGENT, this::route);
    }

    /** Where the users of each service of this city are sent now; empty before that is known. */
    public Map<String, Routed> routes(EstateKey estate) {
        return Optional.ofNullable(routings.get(estate))
                .map(EstateRouting::routes)
                .orElse(Map.of());
    }

    private void route() {
        if (!lead.held()) {
            return;
        }
        routings.keySet().stream().filter(key -> estates.find(key).isEmpty()).forEach(this::forget);
        estates.all().stream()
                .filter(estate -> estates.shards().isResponsible(estate.key().namespace()))
                .filter(estate -> !estate.plan().services().isEmpty() || routings.containsKey(estate.key()))
                .forEach(estate ->
                        scheduler.submitIfIdle(WorkQueue.Priority.FAILOVER, this, estate.key(), () -> turn(estate)));
    }

    private void forget(EstateKey estate) {
        routings.remove(estate);

        reports.forget(estate);
    }

    private void turn(EstateState estate) {
        Optional<CityCluster> city = estates.ownCluster(estate.key());
        Optional<EstateWatch> seen = watch.of(estate.key());
        if (city.isPresent() && seen.isPresent()) {
            refusals.guard(
                    Refusals.Whose.of(city.get()),
                    "leading users",
                    () -> follow(estate, city.get(), seen.get(), Instant.now()));
        }
    }

    private void follow(EstateState estate, CityCluster city, EstateWatch seen, Instant now) {
        EstateRouting routing =
                routings.computeIfAbsent(estate.key(), _ -> new EstateRouting(remembered(city, estate.plan())));
        routing.decide(estate, seen, now);
        Map<String, Routed> routes = routing.routes();
        reports.tell(estate, city, routing.remembered(), routes);
        if (estate.estate().dryRun()) {
            return;
        }
        estate.plan().services().stream()
                .filter(service -> routes.containsKey(service.name()))
                .forEach(service -> lead(
                        estate,
                        service,
                        seen,
                        routes.get(service.name()).state().route()));
    }

    private void lead(EstateState estate, TrafficPlan.Service service, EstateWatch watched, Route route) {
        ServiceSight seen = watched.sights().get(service.name());
        if (seen == null || seen.health().serving().isEmpty()) {
            return;
        }
        Entrance own = new Entrance(estate.key(), Entrances.local(service.name()), PORT, service.port());
        Entrance users = new Entrance(estate.key(), service.name(), PORT, service.port());
        slices.of(estate).lead(own, seen.ownMainFirst());
        slices.of(estate).lead(users, EstateRouting.entrance(route, seen, service.name(), estate.plan()));
    }

    /** A route to a city that is none of the neighbours any more is forgotten. */
    private static Map<String, RouteState> remembered(CityCluster city, TrafficPlan plan) {
        return Optional.ofNullable(city.getStatus()).map(CityClusterStatus::services).orElse(List.of()).stream()
                .filter(s -> s.route() != null && s.since() != null)
                .map(s -> Map.entry(
                        s.name(), new RouteState(Route.of(s.route()), Instant.parse(s.since()), "", List.of())))
                .filter(e -> !(e.getValue().route() instanceof Route.ToCity(String to))
                        || plan.neighbours().stream()
                                .anyMatch(n -> n.city().name().equals(to)))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}
