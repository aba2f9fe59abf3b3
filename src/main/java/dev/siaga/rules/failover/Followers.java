package dev.siaga.rules.failover;

import java.util.Set;

/**
 * Who streams from a member, by the names of members.
 *
 * @param caughtUp all that do and are up to date
 * @param counted those whose receipt PostgreSQL counts when a commit waits, and whose name no other one has
 */
public record Followers(Set<String> caughtUp, Set<String> counted) {
    public static final Followers UNKNOWN = new Followers(Set.of(), Set.of());

    public Followers {
        caughtUp = Set.copyOf(caughtUp);
        counted = Set.copyOf(counted);
    }
}
