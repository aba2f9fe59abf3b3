package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.fencing.Fence;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum.Holder;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.TimelineHistory;
import dev.siaga.rules.failover.model.UnreachableMembers;
import dev.siaga.rules.failover.model.WaitOrder;
import java.time.Instant;
import java.util.Optional;

/** The steps by which a city becomes a standby of the primary city. */
public final class Following {
    private Following() {}

    public static FailoverDecision awaitConfiguration(Snapshot s, Holder h) {
        return s.observation().settings().isEmpty()
                ? new Hold(Reason.LOCAL_CITY_UNOBSERVED, whyUnconfigured(s, h))
                : new Hold(
                        Reason.UPSTREAM_UNKNOWN, "there is no CityCluster " + h.city() + " to stream from: apply it");
    }

    /** The launcher lets no new database start as primary, so a cluster that was installed as one never gets that far. */
    private static String whyUnconfigured(Snapshot s, Holder h) {
        String silence = UnreachableMembers.cause(s.observation());
        return s.observation().members().isEmpty() || !silence.isEmpty()
                ? "no %s member of this city answers%s".formatted(s.engineName(), silence)
                : ("this city's %s members answer, but show no configuration. If the cluster is new and empty,"
                                + " delete it with its data, and install it again as a standby of %s")
                        .formatted(s.engineName(), h.city());
    }

    public static Optional<FailoverDecision> awaitPrimary(Snapshot s, Reachable q, Holder h) {
        return q.holderWrites() || mayFollowEarly(s, q, h)
                ? Optional.empty()
                : Optional.of(new Hold(
                        Reason.AWAITING_NEW_PRIMARY,
                        h.city() + " has won epoch " + h.epoch() + ": waiting until it accepts writes"));
    }

    public static FailoverDecision follow(Snapshot s, Reachable q, Holder h) {
        return new FailoverDecision.Follow(
                h.city(),
                s.estate().upstreams().get(h.city()),
                StandbySlot.toTurnWith(s),
                h.epoch(),
                Rejoin.divergence(s, q),
                Reason.REJOINING,
                "making this city a standby of " + h.city());
    }

    public static Optional<FailoverDecision> continueClone(Snapshot s, Holder h) {
        return s.permit().lastKnown() instanceof Permit.Recloning(long _, Instant until)
                ? RemovedWal.goesOn(s, h, until)
                        .or(() -> AfterUpgrade.goesOn(s, h, until))
                        .or(() -> Optional.of(Rejoin.reclone(h, until)))
                : Optional.empty();
    }

    public static Optional<FailoverDecision> awaitRecovery(Snapshot s) {
        return s.observation().certainlyReadOnly()
                        || Fence.closed(
                                s.permit(), s.observation(), s.now(), s.estate().timing())
                ? Optional.empty()
                : Optional.of(new Hold(
                        Reason.FENCING,
                        s.engineName()
                                + " is configured as a standby: waiting until every member is seen in recovery"));
    }

    public static FailoverDecision markStandby(Snapshot s, Holder h) {
        return new MarkStandby(
                h.epoch(),
                Reason.FOLLOWING,
                s.permit() instanceof Permit.Standby
                        ? "this city follows " + h.city() + " into epoch " + h.epoch()
                        : "every member is in recovery: making the permit say standby");
    }

    public static FailoverDecision replicate(Holder h) {
        return new Hold(
                Reason.FOLLOWING, "standby of " + h.city() + ", which holds epoch " + h.epoch(), WaitOrder.REPORT_LOSS);
    }

    /**
     * A rewind needs a primary that accepts writes. But the first synchronous commit there waits for this city. So a
     * city follows at once if it has nothing to rewind: it receives nothing more, and has no more than the winner had.
     */
    private static boolean mayFollowEarly(Snapshot s, Reachable q, Holder h) {
        return s.estate().commits().synchronous()
                && s.permit() instanceof Permit.Standby standby
                && standby.epoch() == h.epoch() - 1
                && q.epoch()
                        .filter(won -> won.epoch() == h.epoch())
                        .flatMap(won -> won.timelines().wins().stream()
                                .filter(win -> win.epoch() == h.epoch())
                                .findFirst())
                        .filter(win -> win.handed() || s.observation().receivesNothing())
                        .filter(win -> hadAll(win, s.observation()))
                        .isPresent();
    }

    /** A member that isn't seen may have more than the others. */
    private static boolean hadAll(TimelineHistory.Win win, Observation observation) {
        return !observation.members().isEmpty()
                && observation.members().stream()
                        .allMatch(member -> member instanceof Member.Running running
                                && running.timeline() == win.timeline()
                                && running.position().compareTo(win.at()) <= 0);
    }
}
