package dev.siaga.estate;

import dev.siaga.rules.failover.Readiness;
import dev.siaga.rules.failover.ReadinessCourse;
import dev.siaga.rules.failover.Snapshot;
import java.util.Optional;

/** How ready an estate is told to be: to status, metrics, page and incidents alike. */
public final class ReadinessSight {
    private volatile Optional<ReadinessCourse> course = Optional.empty();

    public void tell(ReadinessCourse now) {
        course = Optional.of(now);
    }

    /** Empty until something was told. */
    public Optional<ReadinessCourse> course() {
        return course;
    }

    /** Where nothing was told yet, as by a replica that doesn't lead, it is as just seen. */
    public Readiness told(Snapshot seen) {
        return course.map(ReadinessCourse::told).orElseGet(() -> Readiness.of(seen));
    }
}
