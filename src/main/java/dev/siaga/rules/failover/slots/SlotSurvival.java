package dev.siaga.rules.failover.slots;

import dev.siaga.rules.failover.model.LogicalSlots;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SlotCopies;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What becomes of a primary's logical slots if it moves now, and which were lost when it has moved. */
public final class SlotSurvival {
    private static final Duration LOST_IS_NEWS = Duration.ofDays(1);

    private SlotSurvival() {}

    /** The record knows a member only by its name, so it would take one for its namesake in another city. */
    public static Optional<String> sharedName(List<String> members) {
        return members.stream()
                .filter(name -> Collections.frequency(members, name) > 1)
                .findFirst()
                .map("members of two cities are named %s: give each city's members other names"::formatted);
    }

    /** @param ofEstate why the standby cities can't copy any slot */
    public static Optional<String> obstacle(SlotReport.Logical slot, SlotReport primary, Optional<String> ofEstate) {
        if (!slot.valid()) {
            return Optional.of("PostgreSQL has invalidated it: drop it, and let its consumer take a new snapshot");
        }
        if (ofEstate.isPresent()) {
            return ofEstate;
        }
        if (!primary.canCopy()) {
            return Optional.of("slots are copied only with PostgreSQL 17.10, 18.4 or newer");
        }
        return slot.failover()
                ? Optional.empty()
                : Optional.of("it is no failover slot: create it with failover = true");
    }

    /** The cities whose leader has a copy, and all WAL that the consumer has read. */
    public static List<City> cities(String slot, Set<String> awaited, Map<City, SlotCopies> copies) {
        return copies.entrySet().stream()
                .filter(city -> awaited.contains(city.getValue().member())
                        && city.getValue().names().contains(slot))
                .map(Map.Entry::getKey)
                .sorted(Comparator.comparing(City::name))
                .toList();
    }

    /**
     * What a new primary lacks. In another city, a slot that is no copy was made again at another position, so it counts too.
     */
    public static List<LogicalSlots.Lost> lostWith(
            SlotReport next, boolean sameCity, LogicalSlots before, long epoch, Instant now) {
        Set<String> kept = next.logical().stream()
                .filter(slot -> slot.valid() && (sameCity || slot.synced()))
                .map(SlotReport.Logical::name)
                .collect(Collectors.toSet());
        return before.slots().stream()
                .filter(slot -> !kept.contains(slot.name()))
                .map(slot -> new LogicalSlots.Lost(slot.name(), epoch, now))
                .toList();
    }

    public static boolean isNews(LogicalSlots.Lost lost, Instant now) {
        return lost.at().plus(LOST_IS_NEWS).isAfter(now);
    }
}
