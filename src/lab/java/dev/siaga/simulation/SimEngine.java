package dev.siaga.simulation;

import java.util.List;
import java.util.Set;

/** What runs the databases of a history. */
enum SimEngine {
    PATRONI,
    CLOUDNATIVEPG;

    /** These edit Patroni's configuration or its lock, or end a stream by a restart through its REST API. */
    private static final Set<Fault> ONLY_PATRONI =
            Set.of(Fault.CONFIG_EDIT, Fault.UNSOUND_EDIT, Fault.STALE_LEADER, Fault.BALANCER_LATE);

    /** What goes wrong with it unless faults are named. One more would change the history of every seed. */
    List<Fault> faults() {
        return this == PATRONI
                ? Fault.upTo(Fault.SYNC_SWITCHED_OFF)
                : Fault.upTo(Fault.AGENT_CRASH).stream()
                        .filter(fault -> !ONLY_PATRONI.contains(fault))
                        .toList();
    }
}
