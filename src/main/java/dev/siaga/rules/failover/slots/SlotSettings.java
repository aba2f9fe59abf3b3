package dev.siaga.rules.failover.slots;

import dev.siaga.rules.failover.model.LogicalSlots;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Siaga has set in one member for its logical slots.
 *
 * @param waitsFor a primary's {@code synchronized_standby_slots}
 */
public record SlotSettings(Mode mode, Set<String> waitsFor) {
    private static final Pattern SLOT_NAME = Pattern.compile("[a-z0-9_]{1,63}");

    public enum Mode {
        /** Siaga has set nothing. */
        NONE,
        /** A primary sends its consumers only what the standbys have. */
        SERVE,
        /** A standby copies the primary's failover slots. */
        COPY,
        /** A cascading standby can neither update nor drop its copies. Without feedback, they don't hold back vacuum. */
        RELEASE
    }

    public SlotSettings {
        if (!waitsFor.stream().allMatch(SLOT_NAME.asMatchPredicate())) {
            throw new IllegalArgumentException("not the names of replication slots");
        }
        waitsFor = Set.copyOf(waitsFor);
    }

    public static SlotSettings of(Mode mode) {
        return new SlotSettings(mode, Set.of());
    }

    /** Reads what {@link #text} writes. An empty text is {@link Mode#NONE}. */
    public static SlotSettings parse(String text) {
        List<String> words = List.of((text.isEmpty() ? Mode.NONE.name() : text).split(",", -1));
        return new SlotSettings(Mode.valueOf(words.getFirst()), Set.copyOf(words.subList(1, words.size())));
    }

    public String text() {
        return Stream.concat(Stream.of(mode.name()), waitsFor.stream().sorted()).collect(Collectors.joining(","));
    }

    /** What a standby of the recorded primary needs. PostgreSQL copies slots only from a primary. */
    public static SlotSettings ofStandby(SlotReport standby, boolean cascading, LogicalSlots recorded) {
        boolean hasCopies = !standby.validCopies().isEmpty();
        if (cascading) {
            return of(hasCopies ? Mode.RELEASE : Mode.NONE);
        }
        // It is the copying that removes the copy of a dropped slot.
        return of(standby.canCopy() && (recorded.anyToCopy() || hasCopies) ? Mode.COPY : Mode.NONE);
    }
}
