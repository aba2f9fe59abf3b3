package dev.siaga.rules.failover.model;

import java.util.Set;

/**
 * Who streams from a member, by the names of members.
 *
 * @param caughtUp all that do and are up to date
 * @param counted those whose receipt PostgreSQL counts when a commit waits, and whose name no other one has
 * @param shared the names that commits wait for, and under which more than one receives
 * @param asynchronous those that are up to date, and for which no commit waits
 * @param consumers the application names of streams that may be logical, and that Siaga can't end before a shutdown
 */
public record Followers(
        Set<String> caughtUp,
        Set<String> counted,
        Set<String> shared,
        Set<String> asynchronous,
        Set<String> consumers) {
    public static final Followers UNKNOWN = new Followers(Set.of(), Set.of(), Set.of(), Set.of());

    public Followers {
        caughtUp = Set.copyOf(caughtUp);
        counted = Set.copyOf(counted);
        shared = Set.copyOf(shared);
        asynchronous = Set.copyOf(asynchronous);
        consumers = Set.copyOf(consumers);
    }

    public Followers(Set<String> caughtUp, Set<String> counted, Set<String> shared, Set<String> asynchronous) {
        this(caughtUp, counted, shared, asynchronous, Set.of());
    }

    public Followers withConsumers(Set<String> names) {
        return new Followers(caughtUp, counted, shared, asynchronous, names);
    }
}
