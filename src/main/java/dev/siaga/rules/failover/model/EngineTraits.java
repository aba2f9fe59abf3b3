package dev.siaga.rules.failover.model;

import java.time.Duration;

/** What the rules and the status know of the program that runs the databases. */
public interface EngineTraits {
    /** What messages call it. */
    String name();

    /** How long a clean stop of the primary may take, before a switchover is aborted. */
    Duration demotionTimeout();

    /** Longer than a change of its configuration takes. */
    Duration configurationTimeout();

    /** Longer than a usual promotion takes. */
    Duration promotionTimeout();

    /** Longer than it leaves a healthy city without a primary on purpose, as for a restart. That is no reason for a failover. */
    Duration restartTimeout();

    /** Whether this PostgreSQL operator removes the names of synchronous standbys that Siaga sets. */
    boolean overwritesSyncStandbyNames(String operator);

    /** What to tell a user who has switched the engine's own synchronous replication on, with the remedy. */
    String ownSyncReplication();

    /** Whether it rewinds by itself a city that has WAL which the new primary lacks. If not, Siaga orders that. */
    boolean rewinds();

    /** Whether a primary that the fence has stopped starts again in recovery by itself. */
    boolean restartsFencedPrimary();

    /** Whether it can make a running primary refuse writes. */
    boolean closesWrites();
}
