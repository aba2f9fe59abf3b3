package dev.siaga.rules.failover.fencing;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.failover.model.WaitOrder;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * When a city certainly accepts no writes. Inside the city: its permit has ended and every member was seen read-only, or the grace has
 * passed since. From another city: the holder said so itself under its epoch, or its key has been gone for the grace. The theorem behind
 * the second: the permit ends before the key can expire, and a Patroni that may not renew stops within the grace.
 */
public final class Fence {
    /**
     * How long the API server may go on judging by a permit it has cached. Only a look that began later than this after the permit's end
     * can prove anything.
     */
    public static final Duration ADMISSION_LAG = Duration.ofSeconds(1);

    /**
     * How long beyond the grace a city tries to have members removed that don't answer. A live Node does it within seconds; one that
     * does not is most likely dead, and its members with it.
     */
    public static final Duration POD_DELETION = Duration.ofSeconds(15);

    /** An engine may try for seconds to reach a dead primary, and a promotion would wait for that. */
    private static final Duration DISCONNECT_BEFORE = Duration.ofSeconds(6);

    private Fence() {}

    public static Optional<FailoverDecision> deleteUnfencedPods(Snapshot s) {
        List<String> silent =
                podsToDelete(s.permit(), s.observation(), s.now(), s.estate().timing());
        return s.permit() instanceof Permit.Primary ended && !silent.isEmpty()
                ? Optional.of(
                        new FailoverDecision.DeleteUnfencedPods(
                                silent,
                                harmlessFrom(ended, s.estate().timing()),
                                Reason.SILENT_MEMBERS,
                                "the permit has expired and " + silent
                                        + " don't answer: removing their Pods, for a frozen database would accept writes when it wakes"))
                : Optional.empty();
    }

    public static FailoverDecision endPermit(Quorum.Holder h, Permit.Primary permit) {
        return new FailoverDecision.StepDown(
                permit.epoch(),
                Reason.SUPERSEDED,
                h.city() + " holds epoch " + h.epoch() + ": ending this city's permit");
    }

    public static Optional<FailoverDecision> awaitReadOnly(Snapshot s, Permit.Primary ended) {
        return closed(ended, s.observation(), s.now(), s.estate().timing())
                ? Optional.empty()
                : Optional.of(new FailoverDecision.Hold(
                        Reason.FENCING, "the permit has expired: waiting until every member is seen read-only"));
    }

    public static FailoverDecision release(Quorum.Holder h) {
        return new FailoverDecision.Release(
                h.epoch(),
                Reason.PERMIT_ENDED,
                "the permit has expired and no member accepts writes: releasing the primary role");
    }

    public static FailoverDecision await(Snapshot s, EpochRecord last, Quorum.Reachable q) {
        Duration remaining = remaining(last, q);
        Observation seen = s.observation();
        boolean disconnects = remaining.compareTo(DISCONNECT_BEFORE) < 0
                && seen.standsBy()
                && !seen.receivesNothing()
                && seen.streaming().filter(streams -> !streams).isPresent();
        return new FailoverDecision.AwaitFence(
                remaining,
                Reason.AWAITING_FENCE,
                "%s lost epoch %d: it has certainly stopped accepting writes in %.1f s"
                        .formatted(last.city(), last.epoch(), remaining.toMillis() / 1000.0),
                disconnects ? List.of(WaitOrder.DISCONNECT) : List.of());
    }

    /** True when this city accepts no writes under its permit's epoch, and can't again. */
    public static boolean closed(Permit permit, Observation observation, Instant now, Timing timing) {
        return switch (permit) {
            case Permit.Absent _ -> false;
            case Permit.Standby _, Permit.Recloning _ -> true;
            case Permit.Primary p ->
                p.endedAt(now) && (seenClosed(p, observation, timing) || outwaited(p, observation, now, timing));
        };
    }

    /**
     * True when every member was seen read-only at a time when the API server certainly refused whatever that permit had allowed. To see no member
     * at all proves nothing: their Pods may have been deleted while they run.
     */
    public static boolean seenClosed(Permit.Primary ended, Observation observation, Timing timing) {
        Instant harmless = harmlessFrom(ended, timing);
        return lookedAfter(end(ended, timing), observation)
                && !observation.members().isEmpty()
                && observation.members().stream()
                        .allMatch(m -> m.certainlyReadOnly() || m instanceof Member.Silent && !silent(m, harmless));
    }

    /** The end of a permit by the slowest clock that a member may have: until then the API server lets it renew. */
    private static Instant end(Permit.Primary permit, Timing timing) {
        return permit.until().plus(timing.margin());
    }

    /**
     * The grace is a bound for a Patroni that runs. One that is frozen wakes with the lock it had, and its database accepts writes
     * until Patroni asks the API server again; so a city waits for members it hears nothing of until they are certainly removed. The same goes
     * for one that has not stopped although the grace is over: it was frozen, or is stopping only now. While a primary runs all the same, or is
     * being promoted, no time makes up for it.
     */
    private static boolean outwaited(Permit.Primary ended, Observation observation, Instant now, Timing timing) {
        Instant stopped = end(ended, timing).plus(timing.demotionGrace(observation));
        if (lookedAfter(stopped, observation)
                && observation.members().stream().anyMatch(m -> m instanceof Member.Running && m.seenUp())) {
            return false;
        }
        Instant harmless = harmlessFrom(ended, timing);
        boolean heard = observation instanceof Observation.Observed
                && observation.members().stream().noneMatch(m -> silent(m, harmless) || m.seenUp());
        // An agent that hasn't heard of an early end goes by the permit's whole length.
        return !now.isBefore(heard ? stopped : stopped.plus(Longer.of(POD_DELETION, timing.permit())));
    }

    /**
     * The members that must be removed before this city can be sure of its fence: at once those that are being promoted, for Patroni doesn't stop
     * them; those that may have run before the permit's end, and of which nothing is heard half the grace after it; and those that haven't stopped
     * after all of it. Empty once the fence is closed.
     */
    public static List<String> podsToDelete(Permit permit, Observation observation, Instant now, Timing timing) {
        if (!(permit instanceof Permit.Primary p) || closed(permit, observation, now, timing)) {
            return List.of();
        }
        Instant end = end(p, timing);
        Duration grace = timing.demotionGrace(observation);
        if (!lookedAfter(end, observation)) {
            return List.of();
        }
        Instant harmless = harmlessFrom(p, timing);
        boolean late = lookedAfter(end.plus(grace.dividedBy(2)), observation);
        boolean over = lookedAfter(end.plus(grace), observation);
        return observation.members().stream()
                .filter(m -> m.promoting() || late && silent(m, harmless) && !m.missedInStall() || over && m.seenUp())
                .map(Member::name)
                .toList();
    }

    /**
     * What was started from then on got no leader lock and is no primary: by a Node's clock, which may be ahead by the margin, the API server had
     * certainly taken notice of the permit's end.
     */
    public static Instant harmlessFrom(Permit.Primary ended, Timing timing) {
        return end(ended, timing).plus(ADMISSION_LAG).plus(timing.margin());
    }

    private static boolean silent(Member member, Instant harmless) {
        return member instanceof Member.Silent s && s.notBefore().isBefore(harmless);
    }

    /** The highest epoch under which this city is certainly fenced; zero when none. */
    public static long fencedEpoch(Permit permit, Observation observation, Instant now, Timing timing) {
        return closed(permit, observation, now, timing) ? permit.epoch() : 0;
    }

    /**
     * What a survivor still has to wait before anybody but the last holder may be promoted. Two counts bound the end of the holder's last
     * permit, each on the survivor's own clock, and the earlier one is enough: the moment the holder's key was seen gone, since a permit
     * ends before its key can expire; and the moment the epoch's record was first seen as it is now, plus a lease, since every permit is
     * counted from a keep-alive that was sent before the record was written. Both have the margin by which the clock of a member may be
     * behind the operator's: until then it may renew. From there Patroni stops within the grace.
     */
    public static Duration remaining(EpochRecord last, Quorum.Reachable quorum) {
        if (told(last, quorum)) {
            return Duration.ZERO;
        }
        Duration left = left(last, quorum);
        return left.isNegative() ? Duration.ZERO : left;
    }

    private static Duration left(EpochRecord last, Quorum.Reachable quorum) {
        Duration fromGone = last.fenceGrace().minus(quorum.holderGoneFor());
        Duration fromRenewal = last.lease().plus(last.fenceGrace()).minus(quorum.lastRenewalSeen());
        return fromGone.compareTo(fromRenewal) < 0 ? fromGone : fromRenewal;
    }

    /**
     * True when the last holder has stopped by its own count, which is that of the survivors, and has looked since. It needs this one if somebody has deleted its permit: that
     * ends it at once, but nobody can read any more when it would have ended.
     */
    public static boolean outlived(Snapshot s, Quorum.Reachable quorum, EpochRecord last) {
        return s.permit() instanceof Permit.Absent
                && quorum.holder().isEmpty()
                && s.observation() instanceof Observation.Observed seen
                && !left(last, quorum)
                        .plus(Duration.between(seen.at(), s.now()))
                        .isPositive()
                && seen.members().stream().noneMatch(Member::seenUp);
    }

    /** Whether the city of an epoch says itself that it is fenced under it. */
    static boolean told(EpochRecord last, Quorum.Reachable quorum) {
        Heartbeat holder = quorum.heartbeats().get(last.city());
        return holder != null && holder.fencedEpoch() >= last.epoch();
    }

    /** True when the last holder has said itself that its city accepts no writes. */
    public static boolean said(Quorum.Reachable quorum, EpochRecord last) {
        return quorum.holder().isEmpty() && told(last, quorum);
    }

    /** The same, and this city has looked since: all that it ever had acknowledged had arrived by then. */
    public static boolean seenAfter(Snapshot s, Quorum.Reachable quorum, EpochRecord last) {
        return said(quorum, last)
                && s.observation() instanceof Observation.Observed seen
                && seen.at().isAfter(s.now().minus(quorum.holderGoneFor()));
    }

    private static boolean lookedAfter(Instant end, Observation observation) {
        return observation instanceof Observation.Observed seen && !seen.at().isBefore(end.plus(ADMISSION_LAG));
    }
}
