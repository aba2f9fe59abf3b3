package dev.siaga.adapter.cloudnativepg;

import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.EngineTraits;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;

/** CloudNativePG with Siaga's fencing agent, in the terms of the rules. */
public final class CloudNativePgTraits implements EngineTraits {
    public static final EngineTraits TRAITS = new CloudNativePgTraits();
    /** How often the agent asks the API server. */
    public static final Duration CHECK_EVERY = Duration.ofSeconds(1);

    public static final Duration DEFAULT_RETRY_TIMEOUT = Duration.ofSeconds(5);

    private CloudNativePgTraits() {}

    /** The agent stops a primary when its last admitted request is older than the timeout. The API server may judge by an old permit for a moment. */
    public static Timing.LockTiming timing(Duration retryTimeout) {
        Duration stops = retryTimeout.plus(Fence.ADMISSION_LAG);
        return new Timing.LockTiming(stops, CHECK_EVERY, retryTimeout, stops);
    }

    @Override
    public String name() {
        return "CloudNativePG";
    }

    /** Its operator may wait twice for ten seconds during a demotion. */
    @Override
    public Duration demotionTimeout() {
        return Duration.ofSeconds(40);
    }

    @Override
    public Duration configurationTimeout() {
        return Duration.ofSeconds(10);
    }

    /** It restarts each primary soon after its promotion. */
    @Override
    public Duration restartTimeout() {
        return Duration.ofSeconds(15);
    }

    @Override
    public Duration promotionTimeout() {
        return Duration.ofSeconds(10);
    }

    @Override
    public boolean overwritesSyncStandbyNames(String operator) {
        return false;
    }

    @Override
    public String ownSyncReplication() {
        return "this city's Cluster has synchronous replication of its own, which Siaga doesn't replace: remove spec.postgresql.synchronous, minSyncReplicas and maxSyncReplicas";
    }

    @Override
    public boolean rewinds() {
        return false;
    }

    @Override
    public boolean restartsFencedPrimary() {
        return false;
    }

    /** Its instance manager must be able to write, and it would be kept from that too. */
    @Override
    public boolean closesWrites() {
        return false;
    }
}
