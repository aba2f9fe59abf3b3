package dev.siaga.incident.mirror;

import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.estate.EstateView;
import dev.siaga.incident.mirror.MirrorSight.Mirroring;
import dev.siaga.incident.resource.CourseMapping;
import dev.siaga.incident.resource.Origin;
import dev.siaga.operator.Lead;
import dev.siaga.operator.Scheduler;
import dev.siaga.operator.WorkQueue;
import dev.siaga.quorum.IncidentStore;
import dev.siaga.quorum.IncidentStore.Held;
import dev.siaga.quorum.IncidentStore.Reading;
import dev.siaga.quorum.MirrorDocuments.Head;
import dev.siaga.rules.incident.Keeping;
import dev.siaga.rules.incident.Phase;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.ResourceCache;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * Keeps open incidents at the quorum, takes over those of a lost city, and says of each whether it is this city's to work on. In a thread of its
 * own: a quorum that doesn't answer holds up no incident for longer than {@link #PATIENCE} after a start.
 */
@Singleton
public class IncidentMirror {
    private static final Duration EVERY = Duration.ofSeconds(1);
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    /** Without its course an incident begins anew: late, but not never. */
    private static final Duration BARE_FOR = Duration.ofMinutes(1);
    /** After the loops of primacy, which list the estates when they start. */
    private static final int LAST = 3000;

    private final EstateRegistry estates;
    private final IncidentStore store;
    private final Recreation recreation;
    private final SharedCauses causes;
    private final SeenBefore memory;
    private final Lead lead;
    private final Scheduler scheduler;
    private final Duration adoptAfter;
    private final Map<EstateKey, EstateMirror> mirrors = new ConcurrentHashMap<>();
    private final Map<EstateKey, Departure> departures = new ConcurrentHashMap<>();
    /** By namespace. It outlives an estate, which may be applied again. */
    private final Map<String, LocalIncidents> seen = new ConcurrentHashMap<>();

    private final SimpleInboundEventSource<Incident> events = new SimpleInboundEventSource<>("mirror");
    private volatile Optional<ResourceCache<Incident>> incidents = Optional.empty();
    private volatile Optional<Long> firstAsked = Optional.empty();
    private volatile boolean turned;
    /** What an earlier operator has seen; asked for once. */
    private Optional<Set<String>> before = Optional.empty();

    IncidentMirror(
            EstateRegistry estates,
            IncidentStore store,
            Recreation recreation,
            SharedCauses causes,
            SeenBefore memory,
            Lead lead,
            Scheduler scheduler,
            @ConfigProperty(name = "siaga.incident.adopt-after", defaultValue = "30S") Duration adoptAfter) {
        this.estates = estates;
        this.store = store;
        this.recreation = recreation;
        this.causes = causes;
        this.memory = memory;
        this.lead = lead;
        this.scheduler = scheduler;
        this.adoptAfter = adoptAfter;
    }

    void start(@Observes @Priority(LAST) StartupEvent started) {
        scheduler.every("incident-mirror", EVERY, WorkQueue.Priority.BACKGROUND, this::turn);
    }

    /** What wakes the reconciler; from then on its cache is looked at. */
    public EventSource<?, Incident> watch(EventSourceContext<Incident> context) {
        incidents = Optional.of(context.getPrimaryCache());
        return events;
    }

    private void turn() {
        incidents.filter(IncidentMirror::reads).ifPresent(cache -> {
            before = before.or(() -> Optional.of(memory.read()));
            mirrors.values().stream().map(EstateMirror::estate).forEach(this::follow);
            estates.all().forEach(this::follow);
            // Also where the estate is gone: what is deleted now isn't to come back with it.
            seen.forEach((namespace, locals) ->
                    locals.look(cache.list(namespace, _ -> true).toList()));
            if (lead.held()) {
                memory.write(seen.values().stream()
                        .flatMap(locals -> locals.seen().stream())
                        .distinct()
                        .toList());
                Map<EstateKey, QuorumAnswer<Reading>> said = store.read(due());
                said.forEach((key, answer) -> {
                    EstateMirror mirror = mirrors.get(key);
                    mirror.turn(answer).forEach(incident -> events.propagateEvent(ResourceID.fromResource(incident)));
                    causes.settle(mirror);
                });
                departures.values().forEach(Departure::turn);
            }
            turned = true;
        });
    }

    private List<EstateKey> due() {

        return mirrors.values().stream().map(mirror -> mirror.estate().key()).toList();
    }

    private void follow(EstateView estate) {
        EstateKey key = estate.key();
        if (!estates.shards().isResponsible(key.namespace())) {
            mirrors.remove(key);
            departures.remove(key);
            seen.remove(key.namespace());
            return;
        }
        LocalIncidents locals = seen.computeIfAbsent(key.namespace(), _ -> new LocalIncidents(before.orElse(Set.of())));
        if (estate.stopped()) {
            mirrors.computeIfPresent(key, (_, mirror) -> mirror.estate() == estate ? null : mirror);
            departures.computeIfAbsent(key, _ -> new Departure(estate, store, locals));
        } else {
            departures.remove(key);
            mirrors.computeIfAbsent(key, _ -> new EstateMirror(estate, store, recreation, adoptAfter, locals));
        }
    }

    /** The cache is named before it is started. */
    private static boolean reads(ResourceCache<Incident> cache) {
        return !(cache instanceof AbstractEventSource<?, ?> source) || source.isRunning();
    }

    public Optional<EstateMirror> of(String namespace) {
        return mirrors.values().stream()
                .filter(mirror -> mirror.estate().key().namespace().equals(namespace))
                .findFirst();
    }

    /** Before that no namespace can be said to have no estate. */
    public boolean knowsEstates() {
        return turned || !scheduler.runsTasks();
    }

    public MirrorSight sight(Incident incident) {
        if (Origin.ended(incident)) {
            return new MirrorSight.GoOn(Mirroring.over(incident));
        }
        Optional<EstateMirror> mirror = of(incident.getMetadata().getNamespace());
        if (mirror.isEmpty()) {
            return !knowsEstates() && patient() ? new MirrorSight.Wait() : alone(incident, Mirroring.NO_ESTATE);
        }
        EstateMirror known = mirror.get();
        if (!known.everRead()) {
            return patient() ? new MirrorSight.Wait() : alone(incident, Mirroring.UNREACHABLE);
        }
        return sight(known, incident);
    }

    private static MirrorSight sight(EstateMirror mirror, Incident incident) {
        String uid = Origin.uid(incident);
        Keeping next = mirror.decide(uid, LocalIncidents.state(incident));
        return switch (next) {
            case Keeping.HandOver(String to) -> new MirrorSight.HandOver(to);
            case Keeping.Restore _ ->
                mirror.restoration(uid)
                        .<MirrorSight>map(MirrorSight.Restore::new)
                        .orElseGet(() -> alone(incident, Mirroring.PENDING));
            default -> alone(incident, mirror.mirroring(incident));
        };
    }

    private static MirrorSight alone(Incident incident, Mirroring mirroring) {
        Instant made = Instant.parse(incident.getMetadata().getCreationTimestamp());
        return Origin.bare(incident) && Instant.now().isBefore(made.plus(BARE_FOR))
                ? new MirrorSight.Wait()
                : new MirrorSight.GoOn(mirroring);
    }

    private boolean patient() {
        firstAsked = firstAsked.or(() -> Optional.of(System.nanoTime()));
        return System.nanoTime() - firstAsked.get() < PATIENCE.toNanos();
    }

    /** How far an incident of another city is, named with that city before it; empty when the quorum keeps no such incident. */
    public Optional<Phase> phase(String namespace, String cityAndName) {
        return of(namespace)
                .flatMap(mirror -> mirror.reading().heads().values().stream()
                        .map(Held::value)
                        .filter(head -> !head.over() && cityAndName.equals(head.keeper() + "/" + head.name()))
                        .map(head -> CourseMapping.phase(head.phase()))
                        .findFirst());
    }

    /** The open incident of a cause that another city keeps. */
    public Optional<Head> elsewhere(String namespace, String cause) {
        return of(namespace)
                .flatMap(mirror -> mirror.reading().heads().values().stream()
                        .map(Held::value)
                        .filter(head -> cause.equals(head.cause()) && !head.over())
                        .filter(head -> CourseMapping.phase(head.phase()).unresolved())
                        .filter(head -> !head.keeper().equals(mirror.sight().self()))
                        .findFirst());
    }
}
