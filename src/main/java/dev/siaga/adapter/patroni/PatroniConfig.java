package dev.siaga.adapter.patroni;

import dev.siaga.rules.failover.model.Observation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The part of Patroni's dynamic configuration that a failover depends on; what isn't set has Patroni's default.
 *
 * @param standbyCluster present when Patroni takes this for a standby cluster: a host, a port or a restore command is set
 * @param writes whether clients may write by this configuration, and who says so
 * @param awaited for whom a commit waits by it
 */
public record PatroniConfig(
        Duration ttl,
        Duration loopWait,
        Duration retryTimeout,
        boolean paused,
        boolean failsafeMode,
        boolean beforeStop,
        Optional<StandbyCluster> standbyCluster,
        Set<String> slots,
        Observation.Writes writes,
        Observation.SyncStandbyNames awaited) {

    public PatroniConfig {
        slots = Set.copyOf(slots);
    }

    /** Whether this configuration allows logical consumers. Patroni takes {@code wal_level} from nowhere else. */
    public static boolean decodesLogically(byte[] json) {
        return Parsing.decodesLogically(json);
    }

    /** Whether Patroni may leave a primary running after it has lost its lock. It waits for {@code before_stop} without a limit. */
    public boolean outlivesItsLock() {
        return failsafeMode || beforeStop;
    }

    /** What Patroni keeps in Kubernetes: the JSON that its REST API answers. Throws {@code MalformedAnswer} for what isn't that. */
    public static PatroniConfig of(String json) {
        return Parsing.config(json.getBytes(StandardCharsets.UTF_8));
    }
}
