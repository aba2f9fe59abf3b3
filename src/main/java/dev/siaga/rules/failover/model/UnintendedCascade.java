package dev.siaga.rules.failover.model;

import java.time.Duration;

/**
 * A stream that leaves this city from a replica. For a moment after a change of leader the load balancer still leads to
 * the old one, and a city that connects then stays there. Its slot at the primary keeps ever more log, and no commit
 * gets its receipt. A restart of the replica makes it connect again.
 *
 * @param follower the name under which it streams
 * @param time how long it has been so while this city ran a primary
 * @param restarts how often that replica was restarted for this, on the primary's present timeline
 */
public record UnintendedCascade(String replica, String follower, Duration time, int restarts) {}
