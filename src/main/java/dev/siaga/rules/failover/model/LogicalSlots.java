package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.City;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The logical replication slots of the primary, as its city has recorded them at the quorum.
 *
 * @param primary the member that has them
 * @param awaited the standbys that have all WAL that a consumer of a failover slot has read, each with its physical slot
 * @param lost the slots that earlier primaries had lately
 */
public record LogicalSlots(
        long epoch, String primary, long timeline, Map<String, String> awaited, List<Slot> slots, List<Lost> lost) {
    /** Of an estate that has never had a logical slot. */
    public static final LogicalSlots NONE = new LogicalSlots(0, "", 0, Map.of(), List.of(), List.of());

    public LogicalSlots {
        awaited = Map.copyOf(awaited);
        slots = List.copyOf(slots);
        lost = List.copyOf(lost);
    }

    /**
     * @param obstacle why no standby can have a copy, with the remedy
     * @param survivesIn the cities where its consumer could go on now
     * @param readToEnd whether its consumer has confirmed all WAL. It is recorded only while a switchover is asked for
     */
    public record Slot(
            String name, String database, Optional<String> obstacle, List<City> survivesIn, boolean readToEnd) {
        public Slot {
            survivesIn = List.copyOf(survivesIn);
        }

        /** Why it doesn't survive in a city that isn't named. */
        public String why() {
            return obstacle.orElse(
                    "a city has a copy only while it streams, and after the consumer has confirmed changes since it began");
        }
    }

    /** @param epoch the one whose primary was found without it */
    public record Lost(String name, long epoch, Instant at) {}

    public boolean anyToCopy() {
        return slots.stream().anyMatch(slot -> slot.obstacle().isEmpty());
    }

    public boolean isOf(String member, long onTimeline) {
        return primary.equals(member) && timeline == onTimeline;
    }

    /**
     * Whether no consumer has read beyond the fork of a new primary. One that has would ask for a position on the old
     * timeline, and PostgreSQL would skip the new commits before that position without an error.
     */
    public boolean continueOn(String member, long parentTimeline) {
        return parentTimeline == timeline && (primary.equals(member) || awaited.containsKey(member));
    }
}
