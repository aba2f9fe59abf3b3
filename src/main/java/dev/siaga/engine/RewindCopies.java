package dev.siaga.engine;

import dev.siaga.estate.EstateState;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Storage.Copy;
import dev.siaga.rules.failover.model.Storage.WaitingRewind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;

/** What takes the place of a guard's own copy before a rewind. */
public final class RewindCopies {
    private RewindCopies() {}

    /** Kept WAL yields rows when it is replayed on an earlier backup, with the archive in between. */
    public static Copy backedUp(EstateState estate, Discard discard) {
        Optional<WaitingRewind> waiting = estate.health().storage().known().waiting().stream()
                .filter(rewind -> discard.members().contains(rewind.member()))
                .findFirst();
        Optional<Instant> firstCommit = waiting.flatMap(WaitingRewind::firstCommit);
        if (firstCommit.isEmpty()) {
            return new Copy.Impossible(
                    waiting.map(WaitingRewind::why).orElse("the guard script hasn't said what it has kept"));
        }
        return estate.health()
                        .storage()
                        .recoveryWindow()
                        .filter(window -> window.covers(firstCommit.get()))
                        .isPresent()
                ? Copy.ASSURED
                : new Copy.Impossible(
                        "%s. The CityCluster's spec.backups doesn't show a full backup and a WAL archive that were fresh at %s"
                                .formatted(
                                        waiting.get().why(), firstCommit.get().truncatedTo(ChronoUnit.SECONDS)));
    }

    /** A rewind overwrites the volume, so it doesn't help if that is retained. */
    public static Copy orSnapshots(Copy byGuard, Supplier<Copy> snapshots) {
        if (!(byGuard instanceof Copy.Impossible(String why))) {
            return byGuard;
        }
        Copy made = snapshots.get();
        return made instanceof Copy.Impossible(String failure) && !made.equals(byGuard)
                ? new Copy.Impossible("%s. The volume can't be copied either: %s".formatted(why, failure))
                : made;
    }
}
