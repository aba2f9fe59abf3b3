package dev.siaga.rules.page;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The open incidents of an estate's other cities.
 *
 * @param unknownIn the cities that may have more
 */
public record OtherIncidents(List<Line> lines, List<String> unknownIn) {

    /** One of them. What its city doesn't report is empty. */
    public record Line(
            String city,
            String name,
            String phase,
            Optional<String> severity,
            Optional<String> title,
            Optional<Instant> openedAt) {

        public Light light() {
            return severity.filter(IncidentLine::severe).isPresent() ? Light.RED : Light.ORANGE;
        }
    }

    public boolean none() {
        return lines.isEmpty() && unknownIn.isEmpty();
    }
}
