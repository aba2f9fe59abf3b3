package dev.siaga.cli;

import dev.siaga.api.v1alpha1.EstateSummary;
import dev.siaga.api.v1alpha1.EstateSummary.IncidentElsewhere;
import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The open incidents of an estate's cities that weren't asked. An Incident is a resource in one city only, so an empty list there proves nothing.
 *
 * @param unknownIn the cities that may have more
 */
record OtherCities(List<IncidentElsewhere> incidents, List<String> unknownIn) {
    /** Nothing can be said, not even which cities there are. */
    static final OtherCities UNKNOWN = new OtherCities(List.of(), List.of("other cities"));

    /** One context's copy of the policy. The report of an operator that has stopped is outdated. */
    record Report(FailoverPolicy policy, boolean outdated) {
        private Optional<EstateSummary> summary() {
            return Optional.ofNullable(policy.getStatus()).map(FailoverPolicyStatus::summary);
        }

        private boolean covers(String city) {
            return !outdated
                    && summary()
                            .filter(summary -> !Objects.requireNonNullElse(summary.incidentsUnknownIn(), List.of())
                                    .contains(city))
                            .isPresent();
        }
    }

    /** @param reports of one estate, from each context that answered */
    static OtherCities of(Collection<Report> reports) {
        List<EstateSummary> summaries =
                reports.stream().flatMap(report -> report.summary().stream()).toList();
        Set<String> asked = summaries.stream().map(EstateSummary::city).collect(Collectors.toSet());
        List<String> cities = reports.stream()
                .flatMap(report -> report.policy().getSpec().cities().stream())
                .distinct()
                .toList();
        if (summaries.isEmpty()) {
            return reports.size() < cities.size() ? UNKNOWN : new OtherCities(List.of(), List.of());
        }
        return new OtherCities(
                List.copyOf(summaries.stream()
                        .flatMap(summary -> Stream.ofNullable(summary.incidentsElsewhere()))
                        .flatMap(List::stream)
                        .filter(incident -> !asked.contains(incident.city()))
                        .collect(Collectors.toMap(
                                incident -> incident.city() + "/" + incident.name(),
                                Function.identity(),
                                (first, _) -> first,
                                LinkedHashMap::new))
                        .values()),
                cities.stream()
                        .filter(city ->
                                !asked.contains(city) && reports.stream().noneMatch(r -> r.covers(city)))
                        .toList());
    }

    /** None only if it is known that no other city has an open incident. */
    List<String> lines(Instant now) {
        var table = new Columns("OPEN IN", "INCIDENT", "SEVERITY", "PHASE", "OPEN FOR", "TITLE");
        incidents.forEach(incident -> table.row(
                Words.plain(incident.city()),
                Words.plain(incident.name()),
                Words.severity(incident.severity()),
                Words.plain(incident.phase()),
                Words.age(incident.openedAt(), now),
                Words.plain(incident.title())));
        List<String> lines = new ArrayList<>(table.lines());
        if (!unknownIn.isEmpty()) {
            lines.add("it isn't known which incidents are open in " + Words.plain(String.join(", ", unknownIn)));
        }
        return lines;
    }
}
