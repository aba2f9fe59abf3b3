package dev.siaga.simulation;

import java.util.Optional;

/** What runs a member's database in its container: Patroni, or the instance manager of CloudNativePG. */
interface Supervisor {
    /** Something has changed that it would notice. */
    void wake();

    /** Whether its member is the one that other cities and the city's replicas stream from. */
    boolean leads();

    /** For whom commits wait, as PostgreSQL reads it when it starts. */
    Optional<String> awaited();
}
