package dev.siaga.agent;

import java.time.Duration;

/**
 * Until when this instance may be primary. All times are readings of a monotonic clock. An admitted request counts from
 * when it was sent, so a late answer extends nothing. An instance that Siaga is known not to manage needs no permission.
 */
public final class Permission {
    private final long retryTimeout;
    private boolean admitted;
    private boolean asked;
    private long sentAt;
    private boolean armed = true;

    public Permission(Duration retryTimeout) {
        this.retryTimeout = retryTimeout.toNanos();
    }

    /** Takes the API server's verdict, unless that of a later request is known. */
    public synchronized void answered(long sent, boolean verdict) {
        if (!asked || sent - sentAt >= 0) {
            asked = true;
            admitted = verdict;
            sentAt = sent;
        }
    }

    public synchronized boolean holdsAt(long now) {
        return !armed || admitted && now - sentAt < retryTimeout;
    }

    public synchronized boolean armed() {
        return armed;
    }

    public synchronized void armed(boolean managed) {
        armed = managed;
    }
}
