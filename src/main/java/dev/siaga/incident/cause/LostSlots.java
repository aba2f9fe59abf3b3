package dev.siaga.incident.cause;

import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.failover.model.Loss;
import dev.siaga.rules.failover.model.PrimaryChange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** What a failover's Incident says of the logical slots that it has lost. */
final class LostSlots {
    private LostSlots() {}

    /** @param all the failovers to this city. A loss belongs to the last one of its epoch that began before it */
    static Optional<String> of(PrimaryChange move, List<PrimaryChange> all, List<LogicalSlots.Lost> lost) {
        List<String> names = lost.stream()
                .filter(slot -> all.stream()
                        .filter(one ->
                                one.epoch() == slot.epoch() && !one.startedAt().isAfter(slot.at()))
                        .max(Comparator.comparing(PrimaryChange::startedAt))
                        .equals(Optional.of(move)))
                .map(LogicalSlots.Lost::name)
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("These logical slots were lost, so their consumers need a new snapshot: %s. %s"
                .formatted(
                        String.join(", ", names),
                        move.loss().equals(new Loss.Known(0))
                                ? "None of them has read a lost transaction"
                                : "Each of them may have read transactions that were lost"));
    }
}
