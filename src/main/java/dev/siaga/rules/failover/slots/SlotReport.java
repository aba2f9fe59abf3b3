package dev.siaga.rules.failover.slots;

import dev.siaga.rules.failover.model.Lsn;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What one member's PostgreSQL says of its replication slots.
 *
 * @param version as {@code server_version_num}
 * @param timeline of a standby: the one that it streams, or zero
 * @param position how far a primary has flushed its WAL
 * @param streams the standbys that stream from it through a physical slot
 */
public record SlotReport(
        long version,
        boolean primary,
        long timeline,
        Lsn position,
        SlotSettings settings,
        List<Logical> logical,
        List<Standby> streams) {
    private static final long FIXED_17 = 170_010;
    private static final long FIRST_18 = 180_000;
    private static final long FIXED_18 = 180_004;

    /** @param synced whether it is a copy, or was one before a promotion */
    public record Logical(
            String name, String database, boolean failover, boolean synced, boolean valid, Lsn confirmed) {}

    public record Standby(String member, String slot, Lsn flushed) {}

    /** In earlier versions, the worker that copies slots can block a promotion while the primary doesn't answer. */
    public boolean canCopy() {
        return version >= FIXED_18 || version >= FIXED_17 && version < FIRST_18;
    }

    public Set<String> validCopies() {
        return logical.stream()
                .filter(slot -> slot.synced() && slot.valid())
                .map(Logical::name)
                .collect(Collectors.toSet());
    }
}
