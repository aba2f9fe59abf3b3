package dev.siaga.estate;

import dev.siaga.adapter.patroni.Replication;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which streams of a Patroni primary may hold up its shutdown. Patroni doesn't say which are logical, so each that is no
 * member's is suspected if PostgreSQL decodes logically.
 */
public final class ConsumerCheck {
    private volatile boolean suspects;
    private volatile boolean lasting;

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
        return lasting ? Set.copyOf(foreign) : Set.of();
    }

    /** Whether the primary last had a stream that is no member's. */
    public boolean suspects() {
        return suspects;
    }

    /** @param beyondReach whether a suspected stream may be logical, and no agent can end it */
    public void found(boolean beyondReach) {
        lasting = beyondReach;
    }
}
