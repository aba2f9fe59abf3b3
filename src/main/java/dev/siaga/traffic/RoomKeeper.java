package dev.siaga.traffic;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.city.EstatePods;
import dev.siaga.city.PodSelection;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.TrafficPlan;
import dev.siaga.estate.TrafficPlan.Address;
import dev.siaga.estate.TrafficPlan.Scale;
import dev.siaga.operator.Declined;
import dev.siaga.operator.Lead;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import dev.siaga.rules.traffic.Room;
import dev.siaga.rules.traffic.RoomSight;
import dev.siaga.rules.watch.Finding;
import dev.siaga.traffic.ScaledObjects.Seen;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Makes room in this city before users come: raises the floor of what scales their service, and gives it back after they left. Every replica looks, for each
 * tells the other cities how far the services can be scaled; the one that leads acts. No failover waits for it.
 */
@Singleton
public class RoomKeeper {
    private static final Duration TURN = Duration.ofSeconds(1);
    /** How long an autoscaler's limits are taken to stay as they are. */
    private static final Duration LIMITS_FOR = Duration.ofSeconds(15);

    private static final Duration AGAIN = Duration.ofSeconds(5);
    private static final String MAKING_ROOM = "scaling services for users";

    private record Limit(Seen seen, Instant at) {}

    private record Kept(EstateRoom room, EstateFloors floors, Map<Scale, Limit> limits) {}

    private final EstateRegistry estates;
    private final ServiceWatch watch;
    private final EstatePods pods;
    private final ScaledObjects objects;
    private final FloorNotes notes;
    private final RoomReports reports;
    private final Lead lead;
    private final Refusals refusals;
    private final Duration step;
    private final Scheduler scheduler;

    private final Map<EstateKey, Kept> kept = new ConcurrentHashMap<>();

    RoomKeeper(
            EstateRegistry estates,
            ServiceWatch watch,
            EstatePods pods,
            ScaledObjects objects,
            FloorNotes notes,
            RoomReports reports,
            Lead lead,
            Refusals refusals,
            @ConfigProperty(name = "siaga.room.step", defaultValue = "1M") Duration step,
            Scheduler scheduler) {
        this.estates = estates;
        this.watch = watch;
        this.pods = pods;
        this.objects = objects;
        this.notes = notes;
        this.reports = reports;
        this.lead = lead;
        this.refusals = refusals;
        this.step = step;
        this.scheduler = scheduler;
    }

    void start(@Observes StartupEvent started) {
        scheduler.every("room", TURN, WorkQueue.Priority.BACKGROUND, this::look);
    }

    /** Policies that can't be worked with, or that are gone, may have left a floor raised. */
    private void look() {
        kept.keySet().removeIf(key -> !estates.shards().isResponsible(key.namespace()));
        Stream.concat(estates.policies().stream().map(EstateKey::of), kept.keySet().stream())
                .distinct()
                .forEach(key -> scheduler.submitIfIdle(WorkQueue.Priority.BACKGROUND, this, key, () -> turn(key)));
    }

    private void turn(EstateKey key) {
        Kept mine = kept.computeIfAbsent(
                key,
                _ -> new Kept(
                        new EstateRoom(),
                        new EstateFloors(
                                objects, notes, key.namespace(), estates.self() + "/" + key.policy() + "/", step),
                        new HashMap<>()));
        Optional<CityCluster> city = estates.ownCluster(key);
        Optional<EstateState> estate = estates.find(key).filter(_ -> city.isPresent());
        Instant now = Instant.now();
        Map<TrafficPlan.Service, RoomSight> sights = new LinkedHashMap<>();
        estate.ifPresent(known -> sights.putAll(look(known, city.get(), mine, now)));
        if (lead.held()
                && estates.shards().isResponsible(key.namespace())
                && estate.filter(known -> known.estate().dryRun()).isEmpty()) {
            hold(key, city, mine, sights, now);
        } else {
            mine.floors().lookAgain();
        }
        estate.ifPresent(known -> known.health().scaled(RoomFinding.worst(findings(key, mine, sights))));
    }

    private Map<TrafficPlan.Service, RoomSight> look(EstateState estate, CityCluster city, Kept mine, Instant now) {
        Map<String, Room> rooms = new HashMap<>();
        estate.plan()
                .services()
                .forEach(service -> service.scale()
                        .flatMap(scale -> most(estate, city, mine, scale, now)
                                .map(most -> new Room(ready(estate, service), most, scale.carries())))
                        .ifPresent(room -> rooms.put(service.name(), room)));
        mine.room().look(estate, city, rooms, now);
        Map<TrafficPlan.Service, RoomSight> sights = new LinkedHashMap<>();
        estate.plan().services().stream()
                .filter(service -> rooms.containsKey(service.name()))
                .forEach(service -> sights.put(
                        service, mine.room().sight(estate, city, service.name(), rooms.get(service.name()), now)));
        return sights;
    }

    /** While the API server says nothing, what it said last. */
    private Optional<Integer> most(EstateState estate, CityCluster city, Kept mine, Scale scale, Instant now) {
        Limit last = mine.limits().get(scale);
        Refusals.Whose whose = Refusals.Whose.of(city);
        String step = "reading " + scale;
        if ((last == null || !now.isBefore(last.at().plus(LIMITS_FOR)))
                && !refusals.refusedWithin(whose, step, LIMITS_FOR)) {
            refusals.guard(
                    whose,
                    step,
                    () -> mine.limits()
                            .put(
                                    scale,
                                    new Limit(
                                            objects.read(estate.key().namespace(), scale)
                                                    .orElseThrow(
                                                            () -> new Declined(
                                                                    "there is none: correct scale of the service in spec.services")),
                                            now)));
        }
        return Optional.ofNullable(mine.limits().get(scale))
                .map(limit -> limit.seen().most());
    }

    private int ready(EstateState estate, TrafficPlan.Service service) {
        return watch.of(estate.key())
                .map(seen -> seen.sights().getOrDefault(service.name(), ServiceSight.UNKNOWN))
                .map(seen -> (int) seen.main().working().stream()
                        .map(Address::place)
                        .distinct()
                        .count())
                .orElse(0);
    }

    private void hold(
            EstateKey key,
            Optional<CityCluster> city,
            Kept mine,
            Map<TrafficPlan.Service, RoomSight> sights,
            Instant now) {
        Refusals.Whose whose = city.map(Refusals.Whose::of).orElseGet(() -> Refusals.Whose.all(key.namespace()));
        if (refusals.refusedWithin(whose, MAKING_ROOM, AGAIN)) {
            return;
        }
        refusals.guard(whose, MAKING_ROOM, () -> {
            Map<Scale, Map<String, Integer>> wanted = new LinkedHashMap<>();
            mine.floors().noted().forEach(scale -> wanted.put(scale, new HashMap<>()));
            sights.forEach((service, sight) -> {
                int held = mine.floors().held(who(key, service));
                wanted.computeIfAbsent(FloorNotes.bare(service.scale().orElseThrow()), _ -> new HashMap<>())
                        .put(who(key, service), sight.wanted(held, held > 0));
            });
            wanted.forEach((scale, needs) -> mine.floors()
                    .hold(scale, needs, now)
                    .ifPresent(change -> reports.changed(
                            key, city, scale, change, why(sights, scale, change.to() > change.from()))));
            Map<String, Integer> held = new HashMap<>();
            sights.keySet()
                    .forEach(service -> held.put(service.name(), mine.floors().held(who(key, service))));
            reports.measure(key, estates.self().name(), held);
            if (wanted.isEmpty()
                    && estates.find(key).isEmpty()
                    && estates.policies().stream().map(EstateKey::of).noneMatch(key::equals)) {
                kept.remove(key);
            }
        });
    }

    private String who(EstateKey key, TrafficPlan.Service service) {
        return estates.self() + "/" + key.policy() + "/" + service.name();
    }

    static String why(Map<TrafficPlan.Service, RoomSight> sights, Scale scale, boolean grows) {
        return sights.entrySet().stream()
                .filter(entry -> entry.getKey()
                        .scale()
                        .map(FloorNotes::bare)
                        .filter(scale::equals)
                        .isPresent())
                .filter(entry -> entry.getValue().expects())
                .map(entry -> RoomFinding.of(entry.getKey(), entry.getValue(), false, Optional.empty())
                        .message())
                .findFirst()
                .orElse(grows ? "the measured load needs them" : "users have left");
    }

    private List<Finding> findings(EstateKey key, Kept mine, Map<TrafficPlan.Service, RoomSight> sights) {
        List<Finding> all = new ArrayList<>();
        sights.forEach((service, sight) -> {
            Scale scale = service.scale().orElseThrow();
            mine.limits()
                    .get(scale)
                    .seen()
                    .kedaOwner()
                    .ifPresent(owner -> all.add(RoomFinding.ownedByKeda(service, owner)));
            all.add(RoomFinding.of(
                    service,
                    sight,
                    mine.floors().reset(scale),
                    pods.of(new PodSelection(key.namespace(), service.main().labels()))
                            .flatMap(RoomFinding::homeless)));
        });
        return all;
    }
}
