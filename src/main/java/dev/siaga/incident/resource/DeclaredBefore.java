package dev.siaga.incident.resource;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentDeed;
import dev.siaga.api.v1alpha1.IncidentStatus;
import dev.siaga.rules.incident.Declaring.Known;
import dev.siaga.rules.incident.Phase;
import dev.siaga.rules.incident.Stamp;
import dev.siaga.rules.words.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** What an incident says of itself to a cause that is seen again. */
public final class DeclaredBefore {
    private DeclaredBefore() {}

    public static Known known(Incident incident) {
        String name = incident.getMetadata().getName();
        Optional<IncidentStatus> status =
                Optional.ofNullable(incident.getStatus()).filter(s -> s.steps() != null);
        return new Known(
                name,
                number(name),
                phase(incident),
                Severity.valueOf(incident.getSpec().severity()),
                incident.getSpec().calmSince() != null,
                status.map(s -> Instant.parse(s.steps().getLast().at()))
                        .orElseGet(() ->
                                Instant.parse(incident.getSpec().declared().at())));
    }

    /** The status lags behind a reopening that Siaga has just written: to write another would call people twice. */
    private static Phase phase(Incident incident) {
        Phase phase = CourseMapping.phase(incident);
        List<IncidentDeed> reopenings =
                Objects.requireNonNullElse(incident.getSpec().reopenings(), List.of());
        boolean written = phase.next().contains(Phase.REOPENED)
                && !reopenings.isEmpty()
                && reopenings.getLast().by().equals(Stamp.SIAGA)
                && FactsMapping.time("spec.reopenings", reopenings.getLast().at())
                        .isAfter(Instant.parse(incident.getStatus().openedAt()));
        return written ? Phase.REOPENED : phase;
    }

    public static int number(String name) {
        return Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    }

    public static Incident named(List<Incident> incidents, String name) {
        return incidents.stream()
                .filter(incident -> incident.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
