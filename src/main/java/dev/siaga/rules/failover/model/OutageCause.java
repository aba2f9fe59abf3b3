package dev.siaga.rules.failover.model;

import java.util.Arrays;
import java.util.Optional;

/** Why writes stopped while the primary role stayed in its city. Where one outage had several causes, the last one here names it. */
public enum OutageCause {
    /** The primary didn't answer Siaga, and then went on as before. It may have served its clients meanwhile. */
    PRIMARY_SILENT("PrimarySilent"),
    /** The configuration made transactions read-only. */
    WRITES_CLOSED("WritesClosed"),
    /** The primary ran, but too few synchronous standbys streamed from it. */
    COMMITS_WAITED("CommitsWaited"),
    PRIMARY_DOWN("PrimaryDown"),
    /** A switchover has stopped the primary, and isn't over. */
    SWITCHING(Reason.SWITCHING.word()),
    SWITCHOVER_CALLED_OFF(Reason.SWITCHOVER_CALLED_OFF.word()),
    /** Another member of the same city became primary. */
    LOCAL_FAILOVER("LocalFailover");

    private final String word;

    OutageCause(String word) {
        this.word = word;
    }

    /** As the history writes it. */
    public String word() {
        return word;
    }

    /** Empty for the reason of a row that began an epoch. */
    public static Optional<OutageCause> of(String word) {
        return Arrays.stream(values()).filter(cause -> cause.word.equals(word)).findFirst();
    }

    public OutageCause or(OutageCause other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
