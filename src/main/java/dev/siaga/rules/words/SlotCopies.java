package dev.siaga.rules.words;

import java.util.Set;

/** The copies of logical replication slots that the leader of a standby city has. */
public record SlotCopies(String member, Set<String> names) {
    public SlotCopies {
        names = Set.copyOf(names);
    }
}
