package dev.siaga.rules.watch;

import java.time.Duration;
import java.time.Instant;

/** When the last full backup was made and the last segment was archived, each with the age that it may have. */
public record RecoveryWindow(Instant backup, Duration backupMaxAge, Instant archived, Duration archiveMaxAge) {

    /** Whether both were fresh at that instant. A later backup is of no use, and an earlier one isn't known to exist. */
    public boolean covers(Instant instant) {
        return backup.isBefore(instant)
                && !instant.isAfter(backup.plus(backupMaxAge))
                && !instant.isAfter(archived.plus(archiveMaxAge));
    }
}
