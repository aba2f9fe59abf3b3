package dev.siaga.cli;

import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.api.v1alpha1.IncidentDeed;
import dev.siaga.api.v1alpha1.IncidentSpec;
import dev.siaga.api.v1alpha1.IncidentStamp;
import dev.siaga.api.v1alpha1.IncidentStatus;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps the steps of a reopened incident in order. The API server would take the steps of an earlier opening for those of
 * this one. It would then refuse the step that was skipped, because its time lies after that of the next.
 */
final class StepOrder {
    private StepOrder() {}

    /** @param fields those of the spec that are to be written */
    static void check(Incident incident, Set<String> fields) {
        IncidentSpec spec = incident.getSpec();
        IncidentStatus status = incident.getStatus();
        if (spec.reopenings() == null || status == null || status.openedAt() == null) {
            return;
        }
        Instant opened = Instant.parse(status.openedAt());
        Optional<String> calm = Optional.ofNullable(spec.calmSince());
        if (fields.contains("mitigation")) {
            require("ack", opened, Optional.ofNullable(spec.acknowledged()).map(IncidentStamp::at).stream());
        }
        if (fields.contains("resolution")) {
            require("mitigate", opened, Stream.concat(calm.stream(), time(spec.mitigation())));
        }
        if (fields.contains("closed")) {
            require("resolve", opened, Stream.concat(calm.stream(), time(spec.resolution())));
        }
    }

    private static Stream<String> time(IncidentDeed deed) {
        return Stream.ofNullable(deed).map(IncidentDeed::at);
    }

    private static void require(String command, Instant opened, Stream<String> times) {
        if (times.allMatch(at -> OffsetDateTime.parse(at).toInstant().isBefore(opened))) {
            throw new Problem(
                    "it was reopened at %s, and what was done before doesn't count: kubectl siaga incident %s comes first"
                            .formatted(opened, command));
        }
    }
}
