package dev.siaga.estate;

import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.level.DebouncedAlertLevel;
import dev.siaga.rules.failover.model.Snapshot;
import java.util.Optional;

/** How ready an estate is told to be: to status, metrics, page and incidents alike. */
public final class ReadinessSight {
    private volatile Optional<DebouncedAlertLevel> course = Optional.empty();

    public void tell(DebouncedAlertLevel now) {
        course = Optional.of(now);
    }

    /** Empty until something was told. */
    public Optional<DebouncedAlertLevel> course() {
        return course;
    }

    /** Where nothing was told yet, as by a replica that doesn't lead, it is as just seen. */
    public AlertLevel told(Snapshot seen) {
        return course.map(DebouncedAlertLevel::told).orElseGet(() -> AlertLevel.of(seen));
    }
}
