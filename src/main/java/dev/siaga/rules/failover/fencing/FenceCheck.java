package dev.siaga.rules.failover.fencing;

import java.util.Optional;

/** Tells a fence that hasn't been checked yet from one that is known to be unsafe. */
public final class FenceCheck {
    /** What each replica says of a fence at first. Other cities know it by these words, so they must stay. */
    public static final String UNCHECKED = "the admission policy and its binding have not been checked yet";

    private FenceCheck() {}

    /** Whether no fault was found, but the first check is still to come. */
    public static boolean unchecked(Optional<String> ineligibleReason) {
        return ineligibleReason.filter(UNCHECKED::equals).isPresent();
    }
}
