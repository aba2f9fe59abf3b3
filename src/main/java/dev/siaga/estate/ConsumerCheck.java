package dev.siaga.estate;

import dev.siaga.adapter.patroni.Replication;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which streams of a Patroni primary may hold up its shutdown. Patroni doesn't say which are logical, so each that is no
 * member's is suspected until PostgreSQL's settings or Siaga's login tell more.
 */
public final class ConsumerCheck {
    private volatile boolean suspects;
    private volatile Predicate<String> lasting = _ -> false;

    /**
     * The names of the suspected streams that Siaga can't end.
     *
     * @param members those of this city, and the leaders of the others
     * @param allKnown whether each other city has named its leader. If not, that one is known only by the members' role
     */
    public Set<String> among(List<Replication> streams, Set<String> members, boolean allKnown) {
        Set<String> roles = streams.stream()
                .filter(stream -> members.contains(stream.applicationName()))
                .map(Replication::user)
                .collect(Collectors.toSet());
        List<String> foreign = streams.stream()
                .filter(stream -> stream.receives() && !members.contains(stream.applicationName()))
                .filter(stream -> allKnown || !roles.contains(stream.user()))
                .map(Replication::applicationName)
                .toList();
        suspects = !foreign.isEmpty();
        return foreign.stream().filter(lasting).collect(Collectors.toSet());
    }

    /** Whether the primary last had a stream that is no member's. */
    public boolean suspects() {
        return suspects;
    }

    /** @param names says of a suspected stream whether it may be logical, and beyond Siaga's reach */
    public void found(Predicate<String> names) {
        lasting = names;
    }
}
