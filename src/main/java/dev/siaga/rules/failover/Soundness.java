package dev.siaga.rules.failover;

import java.util.Optional;

/** Tells a fence that hasn't been checked yet from one that is known to be unsafe. */
public final class Soundness {
    /** What each replica says of a fence at first. Other cities know it by these words, so they must stay. */
    public static final String UNCHECKED = "the admission policy and its binding have not been checked yet";


    private Soundness() {}

    /** Whether no fault was found, but the first check is still to come. */
    static boolean unchecked(Optional<String> unsound) {
        return unsound.filter(UNCHECKED::equals).isPresent();
    }
}
