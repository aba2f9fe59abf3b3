package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.UnintendedCascade;
import dev.siaga.rules.failover.sync.SyncStandbySelection;
import java.time.Duration;
import java.util.Optional;

/** Restarts a replica from which another city streams, so that the other city connects to the primary. */
public final class CascadeRestart {
    /** For the load balancer to learn of the new primary. */
    private static final Duration DELAY = Duration.ofSeconds(3);

    /** After so many restarts the next one waits for more than a day. */
    private static final int MOST_DOUBLINGS = 15;

    private CascadeRestart() {}

    public static Optional<FailoverDecision> decide(Snapshot s, Quorum.Reachable q) {
        if (!s.observation().unpaused()) {
            return Optional.empty();
        }
        return s.streams().cascades().stream()
                .filter(CascadeRestart::due)
                .flatMap(cascade -> s.otherCities()
                        .filter(city -> SyncStandbySelection.leading(q, city).equals(Optional.of(cascade.follower())))
                        .<FailoverDecision>map(city -> new FailoverDecision.Restart(
                                cascade.replica(),
                                Reason.STREAMS_FROM_REPLICA,
                                "%s streams from the replica %s: restarting that one, so that it connects to the primary"
                                        .formatted(city, cascade.replica()))))
                .findFirst();
    }

    /** A load balancer may be set up to lead to replicas, and each restart ends the sessions of their readers. */
    private static boolean due(UnintendedCascade cascade) {
        return cascade.time().compareTo(DELAY.multipliedBy(1L << Math.min(cascade.restarts(), MOST_DOUBLINGS))) >= 0;
    }
}
