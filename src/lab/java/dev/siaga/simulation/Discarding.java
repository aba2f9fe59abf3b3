package dev.siaga.simulation;

import dev.siaga.rules.failover.model.DiscardPolicy.Mode;
import java.util.List;

/**
 * What a history's policy says about discards, and which copies its cities can make.
 *
 * @param guards whether members keep their WAL and their data before a rewind
 * @param agentsRewind false for agents of CloudNativePG that are too old for that
 */
record Discarding(Mode mode, boolean guards, Volumes volumes, boolean agentsRewind) {
    private Discarding(Mode mode, boolean guards, Volumes volumes) {
        this(mode, guards, volumes, true);
    }

    enum Volumes {
        RETAINED,
        WITH_SNAPSHOTS,
        DELETED
    }

    private static final List<Discarding> ALL = List.of(
            new Discarding(Mode.KEEP, true, Volumes.RETAINED),
            new Discarding(Mode.KEEP, false, Volumes.DELETED),
            new Discarding(Mode.KEEP, true, Volumes.WITH_SNAPSHOTS),
            new Discarding(Mode.ASK, false, Volumes.DELETED),
            new Discarding(Mode.KEEP, true, Volumes.DELETED),
            new Discarding(Mode.DELETE, false, Volumes.DELETED));

    /** Each holds for 128 seeds in a row, so that it meets every other choice that the low bits of a seed make. */
    static Discarding of(long seed) {
        Discarding chosen = ALL.get(Math.floorMod(seed >> 7, ALL.size()));
        // In every other round, snapshots must take the place of the guards.
        boolean snapshots = chosen.volumes() == Volumes.WITH_SNAPSHOTS && Math.floorDiv(seed >> 7, ALL.size()) % 2 != 0;
        return new Discarding(chosen.mode(), chosen.guards() && !snapshots, chosen.volumes(), seed % 7 != 0);
    }
}
