package dev.siaga.rules.failover.fencing;

/**
 * Whether the fencing agents stop this city's primary at the permit's end. The other cities wait only for
 * {@code fence.stopMargin} while the city records that they do.
 */
public sealed interface AgentFence {
    /** Every member that could become primary was seen to run under the launcher, with a deadline that ends with the permit. */
    record Guarded() implements AgentFence {}

    /** Every Pod has the agent, but one of them hasn't shown that yet. */
    record Unverified(String why) implements AgentFence {}

    /** A member has no agent, or runs without the launcher. The text has the remedy. */
    record Unguarded(String why) implements AgentFence {}
}
