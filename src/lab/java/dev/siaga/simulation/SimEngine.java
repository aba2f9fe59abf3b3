package dev.siaga.simulation;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What runs the databases of a history. */
enum SimEngine {
    PATRONI,
    CLOUDNATIVEPG;

    /** These edit Patroni's configuration or its lock, or end a stream by a restart through its REST API. */
    private static final Set<Fault> ONLY_PATRONI =
            Set.of(Fault.CONFIG_EDIT, Fault.UNSOUND_EDIT, Fault.STALE_LEADER, Fault.BALANCER_LATE);

    /** All that can go wrong with it. */
    List<Fault> faults() {
        return this == PATRONI
                ? Fault.upTo(Fault.SYNC_SWITCHED_OFF)
                : Stream.of(Fault.values())
                        .filter(fault -> !ONLY_PATRONI.contains(fault))
                        .toList();
    }
}
