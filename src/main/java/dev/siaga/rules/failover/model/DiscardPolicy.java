package dev.siaga.rules.failover.model;

import java.util.Optional;

/**
 * What the policy says about acts that destroy data.
 *
 * @param approved the ID of the one {@link Discard} that a human has approved
 */
public record DiscardPolicy(Mode mode, Optional<String> approved) {
    public static final DiscardPolicy KEEP = new DiscardPolicy(Mode.KEEP, Optional.empty());

    public enum Mode {
        KEEP,
        ASK,
        DELETE
    }
}
