package dev.siaga.quorum;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.words.City;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** {@link LogicalSlots} as JSON at the quorum. */
@RegisterForReflection
@JsonIgnoreProperties(ignoreUnknown = true)
record SlotsDocument(
        long epoch, String primary, long timeline, Map<String, String> awaited, List<Slot> slots, List<Lost> lost) {
    /** Below {@code moves/}, which every city may write. It sorts after the epochs, so it is read with the last of them. */
    static final String NAME = "moves/logical-slots";

    @RegisterForReflection
    @JsonIgnoreProperties(ignoreUnknown = true)
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Slot(String name, String database, String obstacle, List<String> survivesIn, boolean readToEnd) {}

    @RegisterForReflection
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Lost(String name, long epoch, String at) {}

    static SlotsDocument of(LogicalSlots all) {
        return new SlotsDocument(
                all.epoch(),
                all.primary(),
                all.timeline(),
                new TreeMap<>(all.awaited()),
                all.slots().stream()
                        .map(slot -> new Slot(
                                slot.name(),
                                slot.database(),
                                slot.obstacle().orElse(null),
                                slot.survivesIn().stream().map(City::name).toList(),
                                slot.readToEnd()))
                        .toList(),
                all.lost().stream()
                        .map(one -> new Lost(one.name(), one.epoch(), one.at().toString()))
                        .toList());
    }

    LogicalSlots parse() {
        return new LogicalSlots(
                epoch,
                Objects.requireNonNull(primary, "primary"),
                timeline,
                awaited,
                slots.stream()
                        .map(slot -> new LogicalSlots.Slot(
                                Objects.requireNonNull(slot.name(), "name"),
                                slot.database(),
                                Optional.ofNullable(slot.obstacle()),
                                slot.survivesIn().stream().map(City::new).toList(),
                                slot.readToEnd()))
                        .toList(),
                lost.stream()
                        .map(one -> new LogicalSlots.Lost(
                                Objects.requireNonNull(one.name(), "name"), one.epoch(), Instant.parse(one.at())))
                        .toList());
    }
}
