package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** What the last poll showed of the own city's members, and for how long that has been so, by the operator's clock. */
public final class MemberTracker {
    private static final Duration LONG_AGO = Duration.ofDays(1);
    /** After this time the promotion is ordered again, even if no poll has ended. */
    private static final Duration PROMOTION_TIMEOUT = Duration.ofSeconds(2);

    private final OperatorClock clock;
    private final Absence ofPrimary;
    private final ChangeSight changes;
    private final StartSight starts;
    private final Strangers strangers = new Strangers();
    private final AgentTracker agents = new AgentTracker();
    private final CommitStall stall = new CommitStall();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong finished = new AtomicLong();
    private volatile Observation observation = new Observation.Missing("not polled yet");
    private volatile long begunAt;
    private volatile long polledAt;
    private volatile long standbySince;
    private volatile long promotedAfter;
    private volatile long promotedAt;

    MemberTracker(OperatorClock clock) {
        this.clock = clock;
        this.changes = new ChangeSight(clock);
        this.starts = new StartSight(clock);
        this.begunAt = clock.nanoTime();
        this.ofPrimary = new Absence(begunAt);
        this.polledAt = begunAt - LONG_AGO.toNanos();
        this.promotedAt = polledAt;
    }

    Observation observation() {
        return observation.awaitingPrimaryFor(withoutPrimaryFor());
    }

    /** An old poll proves nothing: a member may have become primary while the operator was stalled. */
    Observation within(Duration time) {
        return polledOnce() && !polledWithin(time)
                ? new Observation.Missing(
                        "the last poll is %d s old".formatted(sincePoll().toSeconds()))
                : observation();
    }

    /** Returns the number of the poll that begins. */
    public long beginPoll() {
        begunAt = clock.nanoTime();
        return begun.incrementAndGet();
    }

    /** Two polls may run at once. Returns false if a later one has finished first: then this one must be dropped. */
    public boolean finishPoll(long number) {
        return finished.accumulateAndGet(number, Math::max) == number;
    }

    void seen(Observation polled) {
        starts.seen(polled);
        if (polled.standsBy() && !observation.standsBy()) {
            standbySince = clock.nanoTime();
        }
        observation = polled;
        polledAt = clock.nanoTime();
    }

    public boolean polledOnce() {
        return observation instanceof Observation.Observed;
    }

    /** Counted from the end of a poll, because a poll of members that don't answer takes long. */
    public boolean polledWithin(Duration time) {
        return polledOnce() && sincePoll().compareTo(time) < 0;
    }

    Duration sincePoll() {
        return since(polledAt);
    }

    /** The engine has just been ordered to promote. */
    public void promoted() {
        promotedAfter = begun.get();
        promotedAt = clock.nanoTime();
    }

    /** True until a poll that began after that order has finished. */
    public boolean awaitsPromotion() {
        return finished.get() <= promotedAfter && since(promotedAt).compareTo(PROMOTION_TIMEOUT) < 0;
    }

    /** The permit is closed. Only a standby configuration that is seen from now on is one that nobody may undo. */
    void permitCloses() {
        standbySince = clock.nanoTime();
    }

    /** For how long every poll has shown a standby configuration that nobody may undo. */
    public Duration standingByFor() {
        return observation.standsBy() ? since(standbySince) : Duration.ZERO;
    }

    /** The time without a primary counts from now: one was seen, or none is expected, or one was just ordered to start. */
    public void resetPrimaryTimer() {
        ofPrimary.ends(clock.nanoTime());
    }

    /** The poll that began last found no primary. */
    public void primaryMissed() {
        ofPrimary.seen(begunAt);
    }

    /** The last poll proves nothing, so the time since the one before doesn't count. */
    public void primaryUnknown() {
        ofPrimary.skip(clock.nanoTime());
    }

    public Duration withoutPrimaryFor() {
        return ofPrimary.until(clock.nanoTime());
    }

    public AgentTracker agents() {
        return agents;
    }

    public CommitStall stall() {
        return stall;
    }

    public StartSight starts() {
        return starts;
    }

    public Strangers strangers() {
        return strangers;
    }

    public ChangeSight changes() {
        return changes;
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanoTime() - nanos);
    }
}
