package dev.siaga.rules.failover.model;

import dev.siaga.rules.words.Shortened;

/** Why a member doesn't answer. Only the operator knows: to Patroni a closed port or an ended certificate looks well. */
public final class UnreachableMembers {
    private static final int LONGEST = 200;

    private UnreachableMembers() {}

    /** For the end of a message. Empty if all members answer. */
    public static String cause(Observation seen) {
        return seen.members().stream()
                .filter(Member.Silent.class::isInstance)
                .map(Member.Silent.class::cast)
                .findFirst()
                .map(silent -> "; %s is silent: %s".formatted(silent.name(), Shortened.to(LONGEST, silent.why())))
                .orElse("");
    }
}
