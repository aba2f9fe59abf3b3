package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.LogicalSlot;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.words.City;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The logical slots in a policy's status. */
final class SlotStatus {
    private SlotStatus() {}

    /** Empty without any. Lost ones come first, so that the limit never hides them. */
    static Optional<List<LogicalSlot>> of(LogicalSlots recorded, int standbyCities) {
        Stream<LogicalSlot> lost = recorded.lost().stream()
                .map(slot -> new LogicalSlot(
                        slot.name(),
                        null,
                        List.of(),
                        "it was lost in epoch %d: let its consumer take a new snapshot, unless it has done so"
                                .formatted(slot.epoch())));
        Stream<LogicalSlot> present = recorded.slots().stream()
                .map(slot -> new LogicalSlot(
                        slot.name(),
                        slot.database(),
                        slot.survivesIn().stream().map(City::name).toList(),
                        slot.survivesIn().size() < standbyCities ? slot.why() : null));
        return Optional.of(Stream.concat(lost, present).limit(LogicalSlot.MOST).toList())
                .filter(all -> !all.isEmpty());
    }
}
