package dev.siaga.traffic;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.TrafficPlan.Scale;
import dev.siaga.operator.Announcer;
import dev.siaga.traffic.EstateFloors.Change;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Singleton;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Tells of every floor that is raised or lowered: one log line, an Event about the city and one about what was scaled, one metric. */
@Singleton
class RoomReports {
    private static final Logger LOG = Logger.getLogger(RoomReports.class);

    private record Series(EstateKey estate, String city, String service) {}

    private final Announcer announcer;
    private final MultiGauge gauge;
    private final Map<Series, Integer> floors = new ConcurrentHashMap<>();

    RoomReports(Announcer announcer, MeterRegistry registry) {
        this.announcer = announcer;
        this.gauge = MultiGauge.builder("siaga.service.floor")
                .description("How many replicas of a service Siaga asks for at least; 0 while it asks for none")
                .register(registry);
    }

    void changed(EstateKey estate, Optional<CityCluster> city, Scale scale, Change change, String why) {
        boolean raised = change.to() > change.from();
        String message = "%s of %s: %d, was %d (%s)"
                .formatted(ScaledObjects.field(scale), scale, change.to(), change.from(), why);
        String reason = raised ? "FloorRaised" : "FloorLowered";
        LOG.infof("estate=%s %s", estate, message);
        city.ifPresent(about -> announcer.normal(about, reason, message));
        announcer.normal(change.seen().object(), reason, message);
    }

    void measure(EstateKey estate, String city, Map<String, Integer> held) {
        boolean news = floors.keySet()
                .removeIf(series -> series.estate().equals(estate) && !held.containsKey(series.service()));
        for (Map.Entry<String, Integer> floor : held.entrySet()) {
            news |= !floor.getValue().equals(floors.put(new Series(estate, city, floor.getKey()), floor.getValue()));
        }
        if (news) {
            tell();
        }
    }

    /** The rows of all estates are made anew. */
    private synchronized void tell() {
        gauge.register(
                floors.entrySet().stream()
                        .map(entry -> MultiGauge.Row.of(
                                Tags.of(
                                        "namespace", entry.getKey().estate().namespace(),
                                        "policy", entry.getKey().estate().policy(),
                                        "city", entry.getKey().city(),
                                        "service", entry.getKey().service()),
                                entry.getValue()))
                        .collect(Collectors.toList()),
                true);
    }
}
