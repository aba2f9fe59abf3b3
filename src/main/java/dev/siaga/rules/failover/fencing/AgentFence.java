package dev.siaga.rules.failover.fencing;

import java.util.Optional;

/** Whether the fencing agents stop this city's primary at the permit's end. Each text has its remedy. */
public sealed interface AgentFence {
    /** Every member that could become primary runs under the launcher, with a deadline that ends with the permit. */
    record Guarded() implements AgentFence {}

    /** An agent hasn't been asked yet. That lasts for a poll. */
    record Unchecked(String why) implements AgentFence {}

    /** Every Pod has the agent, but one of them hasn't shown that it works. */
    record Unverified(String why) implements AgentFence {}

    /** A member has no agent, or runs without the launcher. */
    record Unguarded(String why) implements AgentFence {}

    default Optional<String> fault() {
        return switch (this) {
            case Guarded _ -> Optional.empty();
            case Unchecked(String why) -> Optional.of(why);
            case Unverified(String why) -> Optional.of(why);
            case Unguarded(String why) -> Optional.of(why);
        };
    }
}
