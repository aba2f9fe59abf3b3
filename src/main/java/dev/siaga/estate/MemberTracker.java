package dev.siaga.estate;

import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.fencing.FreezeProtection;
import dev.siaga.rules.failover.fencing.LivenessProbe;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** What this replica saw of its own city's Patroni at the last look, and for how long it has seen what it sees, on its own clock. */
public final class MemberTracker {
    private static final Duration LONG_AGO = Duration.ofDays(1);
    /** So long a city's leader speaks for its other members. */
    private static final Duration CLOSE_FOR = Duration.ofSeconds(15);
    /** Between the turns in which looks begin, and what one takes. */
    private static final Duration LATE = Duration.ofMillis(350);
    /** Then Patroni is told again, whatever keeps the looks from ending. */
    private static final Duration TO_PROMOTE = Duration.ofSeconds(2);
    /** So long Patroni goes unasked at most. */
    static final Duration UNASKED = Duration.ofSeconds(4);

    private final OperatorClock clock;
    private volatile Observation evidence = new Observation.Missing("not polled yet");
    private volatile long lookedAt;
    private volatile long begunAt;
    private final Absence ofPrimary;
    private volatile boolean standsBy;
    private volatile long standsBySince;
    private volatile Optional<FullPoll> close = Optional.empty();
    private volatile boolean glanced;
    private volatile Duration every = Duration.ZERO;
    private volatile long renewedAt;
    private volatile Duration renewedAfter = Duration.ZERO;
    private volatile boolean awaitsAnother;
    private volatile long restedAt;
    private volatile long promotedAfter;
    private volatile long promotedAt;
    private volatile List<Optional<LivenessProbe>> liveness = List.of();

    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong shown = new AtomicLong();
    private final ChangeSight changes;
    private final StartSight starts;
    private final Haste haste;
    private final Strangers strangers = new Strangers();

    MemberTracker(OperatorClock clock) {
        this.clock = clock;
        this.changes = new ChangeSight(clock);
        this.starts = new StartSight(clock);
        long started = clock.nanoTime();
        this.begunAt = started;
        this.ofPrimary = new Absence(started);
        this.lookedAt = started - LONG_AGO.toNanos();
        this.haste = new Haste(clock, LONG_AGO);
        this.renewedAt = lookedAt;
        this.restedAt = lookedAt;
        this.promotedAt = lookedAt;
    }

    Observation evidence() {
        return evidence.awaitingPrimaryFor(ofPrimary.until(clock.nanoTime()));
    }

    void seen(Observation looked) {
        starts.seen(looked);
        evidence = looked;
        boolean now = looked.standsBy();
        if (now && !standsBy) {
            standsBySince = clock.nanoTime();
        }
        standsBy = now;
        lookedAt = clock.nanoTime();
    }

    /** What an operator that slept saw before may be long past, such as members that have since become primary. */
    Observation within(Duration time) {
        return evidence instanceof Observation.Observed && !polledWithin(time)
                ? new Observation.Missing(
                        "the last poll is %d s old".formatted(since(lookedAt).toSeconds()))
                : evidence();
    }

    public StartSight starts() {
        return starts;
    }

    public Strangers strangers() {
        return strangers;
    }

    /** Whether the members have ever been asked who they are. */
    public boolean polledOnce() {
        return evidence instanceof Observation.Observed;
    }

    public ChangeSight changes() {
        return changes;
    }

    /**
     * While something is under way the city is looked at more often, and all of it.
     *
     * @param successor of a planned move: it still follows, but must know what it has as soon as the primary stops
     */
    public void decided(FailoverDecision decision, boolean successor) {
        haste.decided(decision, successor);
    }

    /** Whether a step may come any moment, so that each look that comes later delays it. */
    public boolean presses() {
        return haste.presses();
    }

    /** The last look at all members, if the next may go by it: it is young, and nothing was under way since it began. */
    public Optional<FullPoll> close() {
        return close.filter(look -> !haste.hurried()
                && look.began() - haste.lastDecided() > 0
                && since(look.began()).compareTo(CLOSE_FOR) < 0);
    }

    /** Something may have to be done soon: from now on all members are asked, and often. */
    public void hurry() {
        haste.begins();
    }

    /** A look begins; answers its number. */
    public long begin() {
        begunAt = clock.nanoTime();
        return begun.incrementAndGet();
    }

    /** Two looks may be under way at once: whether no later one has shown anything yet. */
    public boolean newest(long look) {
        return shown.accumulateAndGet(look, Math::max) == look;
    }

    /** What the last look showed, it showed of all members. Empty where the next must do so, too. */
    public void lookedClosely(Optional<FullPoll> look) {
        close = look;
        glanced = false;
    }

    /** The leader alone was asked, and goes on. */
    public void glanced(FullPoll by) {
        close = Optional.of(by);
        glanced = true;
    }

    public boolean onlyGlanced() {
        return glanced;
    }

    /** Whatever is done is done by what all members said: where only the leader was asked, they are asked first. */
    public boolean awaitsCloseLook(boolean settled) {
        if (!glanced || settled) {
            return false;
        }
        haste.begins();
        return true;
    }

    /** Others hear with each renewal how long this city's fence takes. */
    public void renewing() {
        renewedAfter = since(renewedAt);
        renewedAt = clock.nanoTime();
    }

    /**
     * Asked where nothing has changed in the Pods of a city at rest: whether Patroni needn't be asked now. What it says is needed for each renewal, and a
     * primary that dies is missed from when it was last seen.
     */
    public boolean rests() {
        // From then on the next renewal may come before the next look.
        long needed = renewedAt + renewedAfter.minus(every).minus(LATE).toNanos();
        boolean asked = lookedAt - Math.max(needed, renewedAt) > 0;
        boolean rests =
                (asked || clock.nanoTime() - needed < 0) && since(lookedAt).compareTo(UNASKED) < 0;
        if (rests) {
            restedAt = clock.nanoTime();
        }
        return rests;
    }

    /** Patroni has just been told to promote. */
    public void promoted() {
        promotedAfter = begun.get();
        promotedAt = clock.nanoTime();
    }

    /** Whether no look has shown yet what came of that. */
    public boolean awaitsPromotion() {
        return shown.get() <= promotedAfter && since(promotedAt).compareTo(TO_PROMOTE) < 0;
    }

    /** Whether the last decision waits for another city's step: then the quorum is read before the next one. */
    public boolean awaitsAnother() {
        return awaitsAnother;
    }

    public void awaitAnother(boolean awaited) {
        awaitsAnother = awaited;
    }

    public boolean lookDue(Duration usually) {
        every = usually;
        // Patroni may repeat a failed start every second. Polls at that same rate could see only the starts.
        Duration unhurried = starts.hasFailingMember() ? usually.dividedBy(2) : usually;
        Duration apart = presses() ? Duration.ZERO : unhurried;
        return since(Math.max(lookedAt, restedAt)).compareTo(apart) >= 0;
    }

    /**
     * Old evidence proves nothing: then neither the beacon nor the permit is renewed. Counted from the end of a look, for one at members that don't answer takes long, and their city has {@code databaseDownAfter} before it gives
     * primacy up.
     */
    public boolean polledWithin(Duration time) {
        return evidence instanceof Observation.Observed && since(lookedAt).compareTo(time) < 0;
    }

    /** A permit is closed: only looks from now on show what nobody may undo any more. */
    void permitCloses() {
        standsBySince = clock.nanoTime();
    }

    /** How long every look has shown a standby configuration that nobody may undo. */
    public Duration standingByFor() {
        return standsBy ? since(standsBySince) : Duration.ZERO;
    }

    /** A city that comes by primacy has its time to show a primary from now on. */
    void awaitPrimary() {
        ofPrimary.ends(clock.nanoTime());
    }

    /** How long a city that holds primacy, or held it last, has been without a primary; {@code present} also when none is expected. */
    public Duration primaryMissing(boolean present) {
        if (present) {
            awaitPrimary();
        } else {
            ofPrimary.seen(begunAt);
        }
        return ofPrimary.until(clock.nanoTime());
    }

    /** The same after a poll that proves nothing: the time since the last one does not count. */
    public Duration primaryUnknown() {
        return ofPrimary.skip(clock.nanoTime());
    }

    /** How the kubelets would notice that members of this city are frozen. */
    public void probed(List<Optional<LivenessProbe>> members) {
        liveness = members;
    }

    /** What ends this city's members when they freeze, without an operator. */
    public FreezeProtection freezeCover(Timing timing) {
        return FreezeProtection.of(liveness, timing.watchdogRequired(), timing.fenceGrace(evidence()));
    }

    private Duration since(long nanos) {
        return Duration.ofNanos(clock.nanoTime() - nanos);
    }
}
