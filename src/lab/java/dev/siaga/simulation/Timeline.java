package dev.siaga.simulation;

import java.util.Arrays;

/** A timeline of the log, with the writes on it that were acknowledged. PostgreSQL knows only its number, so forks can share one. */
final class Timeline {
    final int number;
    final Timeline parent;
    final long begunAt;
    final String system;
    /** The member that acknowledged its writes. */
    String writer = "";

    private long[] ackedLsn = new long[64];
    private long[] ackedAt = new long[64];
    private boolean[] keeps = new boolean[64];
    private int acked;

    Timeline(int number, Timeline parent, long begunAt) {
        this(number, parent, begunAt, parent == null ? Member.SYSTEM : parent.system);
    }

    /** An empty database. It has nothing in common with this one but the very beginning. */
    Timeline ofAnotherSystem() {
        return parent == null ? new Timeline(1, this, 0, "7000000000000000002") : parent.ofAnotherSystem();
    }

    private Timeline(int number, Timeline parent, long begunAt, String system) {
        this.system = system;
        this.number = number;
        this.parent = parent;
        this.begunAt = begunAt;
    }

    /** @param kept only when enough other cities had it, or while the quorum said that it would be so */
    void acknowledged(long lsn, long at, boolean kept) {
        if (acked == ackedLsn.length) {
            ackedLsn = Arrays.copyOf(ackedLsn, acked * 2);
            ackedAt = Arrays.copyOf(ackedAt, acked * 2);
            keeps = Arrays.copyOf(keeps, acked * 2);
        }
        ackedLsn[acked] = lsn;
        keeps[acked] = kept;
        ackedAt[acked++] = at;
    }

    int acknowledgedBeyond(long lsn) {
        int count = 0;
        for (int i = 0; i < acked; i++) {
            if (ackedLsn[i] > lsn) {
                count++;
            }
        }
        return count;
    }

    /** How far the acknowledged writes go beyond a position. */
    long acknowledgedBytesBeyond(long lsn) {
        return Math.max(0, Arrays.stream(ackedLsn, 0, acked).max().orElse(0) - lsn);
    }

    /** Whether a write beyond a position was acknowledged that no failover may lose. */
    boolean keptBeyond(long lsn) {
        for (int i = 0; i < acked; i++) {
            if (ackedLsn[i] > lsn && keeps[i]) {
                return true;
            }
        }
        return false;
    }

    /** When the oldest acknowledged write beyond a position was acknowledged; none: the far future. */
    long oldestBeyond(long lsn) {
        long oldest = Long.MAX_VALUE;
        for (int i = 0; i < acked; i++) {
            if (ackedLsn[i] > lsn) {
                oldest = Math.min(oldest, ackedAt[i]);
            }
        }
        return oldest;
    }

    /** When the last write was acknowledged. */
    long lastAcknowledged() {
        return ackedAt[acked - 1];
    }

    /** How far a log ends on which timeline. */
    record End(Timeline timeline, long lsn) {
        boolean prefixOf(End other) {
            Timeline at = other.timeline;
            long reach = other.lsn;
            while (at != null) {
                if (at == timeline) {
                    return lsn <= reach;
                }
                reach = at.begunAt;
                at = at.parent;
            }
            return false;
        }

        /** Where both logs part: the last position that they have in common. */
        End commonWith(End other) {
            for (Timeline mine = timeline; mine != null; mine = mine.parent) {
                long myReach = mine == timeline ? lsn : reach(mine, timeline);
                long reach = other.lsn;
                for (Timeline at = other.timeline; at != null; at = at.parent) {
                    if (at == mine) {
                        return new End(mine, Math.min(myReach, reach));
                    }
                    reach = at.begunAt;
                }
            }
            throw new IllegalStateException("logs of two systems");
        }

        private static long reach(Timeline ancestor, Timeline of) {
            Timeline child = of;
            while (child.parent != ancestor) {
                child = child.parent;
            }
            return child.begunAt;
        }

        /** Where PostgreSQL, which compares numbers only, believes that this log leaves the other; the log's own end when it doesn't. */
        long believedFork(End other) {
            if (other.timeline.number == timeline.number) {
                return lsn;
            }
            Timeline child = other.timeline;
            while (child.parent != null && child.parent.number > timeline.number) {
                child = child.parent;
            }
            return child.parent != null && child.parent.number == timeline.number ? Math.min(lsn, child.begunAt) : -1;
        }

        @Override
        public String toString() {
            return timeline.number + "@" + lsn;
        }
    }
}
