package dev.siaga.rules.failover;

import java.time.Duration;
import java.util.Optional;

/**
 * A stream that leaves this city from a replica. For a moment after a change of leader the load balancer still leads to
 * the old one, and a city that connects then stays there. Its slot at the primary keeps ever more log, and no commit
 * gets its receipt. A restart of the replica makes it connect again.
 *
 * @param follower the name under which it streams
 * @param time how long it has been so while this city ran a primary
 * @param restarts how often that replica was restarted for this, on the primary's present timeline
 */
public record Detour(String replica, String follower, Duration time, int restarts) {
    /** For the load balancer to learn of the new primary. */
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    /** After so many restarts the next one waits for more than a day. */
    private static final int MOST_DOUBLINGS = 15;

    static Optional<FailoverDecision> toEnd(Snapshot s, Quorum.Reachable q) {
        if (!s.evidence().unpaused()) {
            return Optional.empty();
        }
        return s.streams().detours().stream()
                .filter(Detour::due)
                .flatMap(detour -> Receiving.others(s)
                        .filter(city -> Receiving.leading(q, city).equals(Optional.of(detour.follower())))
                        .<FailoverDecision>map(city -> new FailoverDecision.Restart(
                                detour.replica(),
                                Reason.STREAMS_FROM_REPLICA,
                                "%s streams from the replica %s: restarting that one, so that it connects to the primary"
                                        .formatted(city, detour.replica()))))
                .findFirst();
    }

    /** A load balancer may be set up to lead to replicas, and each restart ends the sessions of their readers. */
    private boolean due() {
        return time.compareTo(PATIENCE.multipliedBy(1L << Math.min(restarts, MOST_DOUBLINGS))) >= 0;
    }
}
