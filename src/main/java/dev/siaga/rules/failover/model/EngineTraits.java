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

    PromotionProtection promotionProtection(Observation seen, Timing timing);

    /** Whether this PostgreSQL operator removes the names of synchronous standbys that Siaga sets. */
    boolean overwritesSyncStandbyNames(String operator);
}
