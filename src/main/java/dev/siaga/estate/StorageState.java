package dev.siaga.estate;

import dev.siaga.api.v1alpha1.KeptCopy;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.Storage;
import dev.siaga.rules.watch.RecoveryWindow;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What this replica knows of the own city's volumes and guards, and the copies that were kept there. */
public final class StorageState {
    private volatile Storage known = Storage.UNKNOWN;
    private final Map<String, KeptCopy> copies = new HashMap<>();

    /** A status or a Pod that is behind must not bring these back. */
    private final Set<String> gone = new HashSet<>();

    private volatile Optional<RecoveryWindow> recoveryWindow = Optional.empty();

    private volatile Optional<String> archiveGap = Optional.empty();

    Optional<String> archiveGap() {
        return archiveGap;
    }

    public void archiveGap(Optional<String> found) {
        archiveGap = found;
    }

    /** Empty unless both a full backup and the WAL archive are watched, and were measured. */
    public Optional<RecoveryWindow> recoveryWindow() {
        return recoveryWindow;
    }

    public void recoveryWindow(Optional<RecoveryWindow> measured) {
        recoveryWindow = measured;
    }

    public Storage known() {
        return known;
    }

    /** The refusal of a rewind outlasts the inspection of the clone that replaces it. */
    public synchronized void inspected(Discard.Kind kind, Storage.Inspection found) {
        Map<Discard.Kind, Storage.Inspection> next = new HashMap<>();
        Stream.of(Discard.Kind.REWIND, Discard.Kind.REWIND_WITHOUT_COPY)
                .filter(known::refuses)
                .forEach(rewind -> next.put(rewind, known.inspections().get(rewind)));
        next.put(kind, found);
        known = new Storage(next, known.waiting());
    }

    public synchronized void forgetInspection() {
        known = new Storage(Map.of(), known.waiting());
    }

    public synchronized void waiting(List<Storage.WaitingRewind> rewinds) {
        known = new Storage(known.inspections(), rewinds);
    }

    public synchronized void kept(KeptCopy copy) {
        if (!gone.contains(key(copy))) {
            copies.put(key(copy), copy);
        }
    }

    /** Takes over what the policy's status has. */
    synchronized void recall(List<KeptCopy> stored) {
        stored.stream().filter(copy -> !copies.containsKey(key(copy))).forEach(this::kept);
    }

    public synchronized void removed(KeptCopy copy) {
        copies.remove(key(copy));
        gone.add(key(copy));
    }

    /** Newest first. */
    public synchronized List<KeptCopy> copies() {
        return copies.values().stream()
                .sorted(Comparator.comparing(KeptCopy::createdAt)
                        .thenComparing(StorageState::key)
                        .reversed())
                .toList();
    }

    private static String key(KeptCopy copy) {
        return String.join(" ", copy.kind(), copy.member(), copy.name(), Objects.toString(copy.expiresAt(), ""));
    }
}
