package dev.siaga.rules.failover.model;

/**
 * A position in PostgreSQL's write-ahead log, in bytes from its start: never negative. PostgreSQL prints it as two hexadecimal halves
 * ({@code 16/B374D848}); Patroni's REST answers carry the plain number. Positions of two timelines compare only up to their fork point.
 */
public record Lsn(long bytes) implements Comparable<Lsn> {
    public static final Lsn ZERO = new Lsn(0);
    /** The smallest segment that PostgreSQL can be made with; others are multiples of it. */
    private static final long SEGMENT = 1L << 20;
    /** More than a segment's header and one checkpoint take. */
    private static final long CHECKPOINT = 256;

    private static final long PAGE = 8192;

    public Lsn {
        if (bytes < 0) {
            throw new IllegalArgumentException("a WAL position can't be negative: " + bytes);
        }
    }

    /** Bytes by which this position is ahead of the other; zero when it is not. */
    public long aheadOf(Lsn other) {
        return Math.max(0, bytes - other.bytes);
    }

    public Lsn minus(long less) {
        return new Lsn(Math.max(0, bytes - less));
    }

    /**
     * How much of the WAL up to here a standby has yet to replay. A primary also sends whole pages that end inside a
     * record, and no standby can replay that record before the rest follows.
     */
    public long unreplayedAfter(Lsn replayed) {
        long waiting = aheadOf(replayed);
        return bytes % PAGE == 0 && waiting <= 2 * PAGE ? 0 : waiting;
    }

    /**
     * True right after the first checkpoint of a segment. A PostgreSQL that is closed after a crash, or archives its log when it stops, leaves the rest
     * of the segment before empty: nobody can tell from this position where in there the last transaction ended.
     */
    public boolean opensSegment() {
        return bytes >= SEGMENT && bytes % SEGMENT < CHECKPOINT;
    }

    /** The segment's beginning. */
    Lsn segment() {
        return new Lsn(bytes - bytes % SEGMENT);
    }

    @Override
    public int compareTo(Lsn other) {
        return Long.compare(bytes, other.bytes);
    }

    @Override
    public String toString() {
        return "%X/%X".formatted(bytes >>> 32, bytes & 0xFFFFFFFFL);
    }
}
