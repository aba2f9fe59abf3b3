package dev.siaga.simulation;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What runs the databases of a history. */
enum SimEngine {
    PATRONI,
    /** Its fence doesn't work, so a failover needs the old city's report or a human. */
    PATRONI_WITHOUT_AGENT,
    CLOUDNATIVEPG;

    /** These edit Patroni's configuration or its lock, or need its REST API or its bootstrap. */
    private static final Set<Fault> ONLY_PATRONI = Set.of(
            Fault.CONFIG_EDIT, Fault.UNSOUND_EDIT, Fault.STALE_LEADER, Fault.BALANCER_LATE, Fault.EMPTY_DATABASE);

    private static final Set<Fault> ONLY_IF_NAMED =
            Set.of(Fault.LEASE_CHANGED, Fault.SHARD_CHANGED, Fault.CITIES_CHANGED);

    /** What goes wrong with it unless faults are named. One more would change the history of every seed. */
    List<Fault> faults() {
        Set<Fault> ofTheOther = switch (this) {
            case PATRONI_WITHOUT_AGENT -> Set.of(Fault.CLOUDNATIVEPG_OPERATOR_DOWN, Fault.AGENT_CRASH);
            case PATRONI -> Set.of(Fault.CLOUDNATIVEPG_OPERATOR_DOWN);
            case CLOUDNATIVEPG -> ONLY_PATRONI;
        };
        return Stream.of(Fault.values())
                .filter(fault -> !ofTheOther.contains(fault) && !ONLY_IF_NAMED.contains(fault))
                .toList();
    }
}
