package dev.siaga.rules.words;

/**
 * What people are told of a failover's data loss, on the status page and on the command line. Only the figures that its kind names have a meaning.
 */
public record ReportedLoss(Kind kind, long bytesAtLeast, long bytesAtMost, double seconds) {

    /** How much is known. */
    public enum Kind {
        /** Both numbers of bytes are the loss. */
        EXACT,
        /** Only the writes of the last {@code seconds} may be lost. */
        RECENT,
        /** It lies between the two numbers of bytes. */
        RANGE,
        /** Commits waited for other cities, and the old primary hasn't been measured. */
        NONE_EXPECTED,
        /** Only {@code bytesAtLeast} is known, which may be zero. */
        UNKNOWN
    }
}
