package dev.siaga.cli;

import dev.siaga.api.v1alpha1.LogicalSlot;
import java.util.List;
import java.util.Objects;

/** One logical slot in a sentence, for {@code status} and {@code doctor}. */
final class SlotText {
    private SlotText() {}

    static String of(LogicalSlot slot) {
        if (slot.database() == null) {
            return "logical slot %s: %s".formatted(slot.name(), slot.problem());
        }
        List<String> cities = Objects.requireNonNullElse(slot.survivesIn(), List.of());
        return "logical slot %s of %s would survive %s%s"
                .formatted(
                        slot.name(),
                        slot.database(),
                        cities.isEmpty() ? "in no other city" : "in " + String.join(", ", cities),
                        slot.problem() == null ? "" : " (%s)".formatted(slot.problem()));
    }
}
