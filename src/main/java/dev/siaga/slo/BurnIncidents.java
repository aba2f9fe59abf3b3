package dev.siaga.slo;

import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.estate.EstateRegistry;
import dev.siaga.incident.desk.CauseReporter;
import dev.siaga.rules.failover.report.Coordinator;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.slo.Alarm;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Severity;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * One incident for one ServiceSLO: opened when a tier fires, raised with the tier, told when it calms down. A budget that is one over all cities
 * has one incident: the city that speaks for the estate opens it, and one where it lies open keeps it up to date. Who deletes a ServiceSLO leaves
 * its incident to a human.
 */
@Singleton
class BurnIncidents implements BurnAlarm {
    private final CauseReporter reporter;
    private final EstateRegistry estates;
    private final City city;
    private final Set<String> ours = ConcurrentHashMap.newKeySet();

    BurnIncidents(CauseReporter reporter, EstateRegistry estates, @ConfigProperty(name = "siaga.city") String city) {
        this.reporter = reporter;
        this.estates = estates;
        this.city = new City(city);
    }

    @Override
    public void stands(ServiceSLO slo, Sight sight) {
        String namespace = slo.getMetadata().getNamespace();
        Optional<Cause> cause = sight.alarm() instanceof Alarm.Firing firing
                ? firing.severity().severity().map(severity -> cause(slo, sight, firing, severity))
                : Optional.empty();
        if (cause.isEmpty()) {
            reporter.calm(namespace, key(slo), Instant.now());
        } else if (speaks(slo)) {
            reporter.declare(namespace, cause.get());
        } else {
            reporter.follow(namespace, cause.get());
        }
    }

    @Override
    public void gone(ServiceSLO slo) {
        ours.remove(slo.getMetadata().getUid());
        reporter.forget(slo.getMetadata().getNamespace(), key(slo));
    }

    /** Whether it is this city that must have an incident opened. While nobody can say who speaks, nobody begins to, and nobody ends. */
    private boolean speaks(ServiceSLO slo) {
        if (!SloMapping.global(slo)) {
            return true;
        }
        String uid = slo.getMetadata().getUid();
        estates.withCity(slo.getMetadata().getNamespace(), city)
                .flatMap(estate -> Coordinator.of(
                        estate.estate(), estate.snapshot(Instant.now()).quorum()))
                .ifPresent(speaker -> {
                    if (speaker.equals(city)) {
                        ours.add(uid);
                    } else {
                        ours.remove(uid);
                    }
                });
        return ours.contains(uid);
    }

    private Cause cause(ServiceSLO slo, Sight sight, Alarm.Firing firing, Severity severity) {
        String service = slo.getSpec().service();
        Cause cause = new Cause(
                key(slo),
                "The error budget of %s burns".formatted(service),
                "Tier %s of the ServiceSLO %s fires at a %s: see its status.burn and status.evidence"
                        .formatted(firing.tier(), slo.getMetadata().getName(), firing.threshold()),
                severity,
                Optional.empty(),
                new Affected(
                        sight.pool().map(pool -> pool.burning(firing.tier())).orElse(List.of(city.name())),
                        List.of(service),
                        List.of()),
                // Not since when the alarm stands: a tier that only reports may have fired for days.
                sight.at());
        Cause timed = cause.within(firing.times().respond(), firing.times().resolve());
        return SloMapping.global(slo) ? timed.sharedByAll() : timed;
    }

    /** With the city unless the budget is one: each city measures its own traffic, and its incidents may be taken over by another city. */
    private String key(ServiceSLO slo) {
        String name = slo.getMetadata().getName();
        return SloMapping.global(slo) ? "slo/" + name : "slo/%s/%s".formatted(city, name);
    }
}
