package dev.siaga.engine;

import dev.siaga.rules.failover.model.Estate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What an engine is told to do in the operator's own city. The quorum and the permit are not its business. */
public sealed interface Order {
    record Promote() implements Order {}

    /** Makes a promotion visible to clients sooner. */
    record PublishPrimary() implements Order {}

    /** Makes the engine notice at once that the permit has ended. */
    record StopPrimary() implements Order {}

    /** Takes the leader lock from any member but the one that the permit names. */
    record ReleaseLeaderLock() implements Order {}

    /** Replicates from there. A primary is stopped cleanly first. */
    record Follow(Estate.Upstream upstream, Optional<String> slot) implements Order {}

    /** Replicates from nowhere, without waiting for the effect. */
    record Disconnect() implements Order {}

    /** Replicates from nowhere, and waits for the proof that no more WAL is received. */
    record StopWalReceiver() implements Order {}

    /** @param names empty if commits are to wait for nobody */
    record SetSyncStandbyNames(Optional<String> names) implements Order {}

    /** Waits for the proof that PostgreSQL uses the configured names. */
    record ConfirmSyncStandbyNames() implements Order {}

    /**
     * Writes the primary's dirty pages before a switchover, so that its shutdown is short. It is blocked while that runs,
     * and never fails.
     */
    record Checkpoint() implements Order {}

    record CloseWrites(long epoch) implements Order {}

    record OpenWrites() implements Order {}

    /** A Pod of that name that was started later stays. */
    record DeletePods(List<String> members, Instant startedBefore) implements Order {}

    record ChooseStandbyLeader(String member) implements Order {}

    record RestartReplica(String member) implements Order {}

    /** @param newVolume the old volume is the copy that is kept, so it must not be emptied */
    record CloneReplica(String member, boolean newVolume) implements Order {}

    /** Deletes the members and their volumes. It is blocked until only newer ones are left. */
    record DeleteData(Instant olderThan) implements Order {}

    /** After {@link DeleteData}: lets the first new member clone the primary. */
    record ResetCluster() implements Order {}

    /** The same for a city that has lost its data by itself. It is blocked if no member could clone. */
    record Bootstrap() implements Order {}

    record AllowRewind(String id) implements Order {}
}
