package dev.siaga.rules.words;

import java.time.Duration;

/** The shorter one of two times. */
public final class Shorter {
    private Shorter() {}

    public static Duration of(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
