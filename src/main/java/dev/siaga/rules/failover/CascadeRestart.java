package dev.siaga.rules.failover;

import java.time.Duration;
import java.util.Optional;

/** Restarts a replica from which another city streams, so that the other city connects to the primary. */
final class CascadeRestart {
    /** For the load balancer to learn of the new primary. */
    private static final Duration DELAY = Duration.ofSeconds(3);

    /** After so many restarts the next one waits for more than a day. */
    private static final int MOST_DOUBLINGS = 15;

    private CascadeRestart() {}

    static Optional<FailoverDecision> decide(Snapshot s, Quorum.Reachable q) {
        if (!s.evidence().unpaused()) {
            return Optional.empty();
        }
        return s.streams().detours().stream()
                .filter(CascadeRestart::due)
                .flatMap(detour -> s.otherCities()
                        .filter(city -> Receiving.leading(q, city).equals(Optional.of(detour.follower())))
                        .<FailoverDecision>map(city -> new FailoverDecision.Restart(
                                detour.replica(),
                                Reason.STREAMS_FROM_REPLICA,
                                "%s streams from the replica %s: restarting that one, so that it connects to the primary"
                                        .formatted(city, detour.replica()))))
                .findFirst();
    }

    /** A load balancer may be set up to lead to replicas, and each restart ends the sessions of their readers. */
    private static boolean due(Detour cascade) {
        return cascade.time().compareTo(DELAY.multipliedBy(1L << Math.min(cascade.restarts(), MOST_DOUBLINGS))) >= 0;
    }
}
