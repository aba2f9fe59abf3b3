package dev.siaga.incident;

import dev.siaga.operator.ShardChange;
import dev.siaga.rules.incident.Course;
import dev.siaga.rules.incident.Measures;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.words.Severity;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * How many incidents are open, and how long incidents took, as histograms. Each measure of each opening counts once; after a restart all incidents are seen again, and so the
 * histograms are rebuilt. Labels are bounded by namespaces and severities.
 */
@Singleton
class IncidentMetrics {
    private static final Duration[] BUCKETS = {
        Duration.ofMinutes(1),
        Duration.ofMinutes(3),
        Duration.ofMinutes(5),
        Duration.ofMinutes(10),
        Duration.ofMinutes(15),
        Duration.ofMinutes(30),
        Duration.ofHours(1),
        Duration.ofHours(4),
        Duration.ofDays(1)
    };

    private final MeterRegistry registry;
    private final Set<String> gauged = ConcurrentHashMap.newKeySet();
    private final Set<String> counted = ConcurrentHashMap.newKeySet();

    IncidentMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Counts a namespace's unresolved incidents at every scrape from now on, so that those that are deleted are gone at once. */
    void count(String namespace, ToLongFunction<Severity> open) {
        if (gauged.add(namespace)) {
            for (Severity severity : Severity.values()) {
                Gauge.builder("siaga.incidents.open", () -> open.applyAsLong(severity))
                        .description("Incidents that are not resolved")
                        .tag("namespace", namespace)
                        .tag("severity", severity.name())
                        .strongReference(true)
                        .register(registry);
                // A histogram that is born with its first incident never rises for Prometheus.
                Stream.of("acknowledge", "mitigate", "resolve").forEach(what -> timer(namespace, severity, what));
            }
        }
    }

    /** The next shard reports these from now on. Two series would be added up. */
    void shardChanged(@Observes ShardChange change) {
        if (!change.responsible() && gauged.remove(change.namespace())) {
            counted.removeIf(once -> once.startsWith(change.namespace() + "/"));
            Search.in(registry)
                    .name(name -> name.equals("siaga.incidents.open") || name.startsWith("siaga.incident.time.to."))
                    .tag("namespace", change.namespace())
                    .meters()
                    .forEach(registry::remove);
        }
    }

    void observe(Notice.Identity incident, Course course) {
        Measures measures = Measures.of(course);
        count(incident, course, "acknowledge", measures.toAcknowledge());
        count(incident, course, "mitigate", measures.toMitigate());
        count(incident, course, "resolve", measures.toRestore());
    }

    private void count(Notice.Identity incident, Course course, String what, Optional<Duration> time) {
        String once = "%s/%s/%s/%s".formatted(incident.namespace(), incident.uid(), course.openedAt(), what);
        if (time.isPresent() && counted.add(once)) {
            timer(incident.namespace(), course.worst(), what).record(time.get());
        }
    }

    private Timer timer(String namespace, Severity severity, String what) {
        return Timer.builder("siaga.incident.time.to." + what)
                .description("From the opening of an incident until somebody could " + what + " it")
                .tag("namespace", namespace)
                .tag("severity", severity.name())
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }
}
