package dev.siaga.estate;

import dev.siaga.api.v1alpha1.EstateSummary;
import dev.siaga.api.v1alpha1.EstateSummary.IncidentElsewhere;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.AvailabilityCheck;
import dev.siaga.rules.words.Availability;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** An estate's availability on its way from the operator's memory, which the page reads, through the status to the command line. */
public final class Availabilities {
    private Availabilities() {}

    public static Availability of(EstateView estate, Snapshot seen) {
        return AvailabilityCheck.of(
                seen,
                estate.reading().findings().entrySet().stream()
                        .filter(city -> city.getValue().paused())
                        .map(Map.Entry::getKey)
                        .collect(Collectors.toSet()));
    }

    public static Availability of(EstateSummary summary) {
        return new Availability(
                Availability.Writes.of(summary.writes()),
                Optional.ofNullable(summary.writer()),
                Availability.Failover.of(summary.failover()),
                Optional.ofNullable(summary.failoverReason()),
                Objects.requireNonNullElse(summary.pausedIn(), List.of()));
    }

    public static EstateSummary summary(
            EstateView estate, Snapshot seen, List<IncidentElsewhere> incidents, List<String> unknownIn) {
        Availability now = of(estate, seen);
        return new EstateSummary(
                seen.self().name(),
                now.writes().word(),
                now.writer().orElse(null),
                now.failover().word(),
                now.obstacle().orElse(null),
                absentIfEmpty(now.pausedIn()),
                absentIfEmpty(incidents),
                absentIfEmpty(unknownIn));
    }

    private static <T> List<T> absentIfEmpty(List<T> list) {
        return list.isEmpty() ? null : list;
    }
}
