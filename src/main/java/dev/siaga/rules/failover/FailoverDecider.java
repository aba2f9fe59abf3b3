package dev.siaga.rules.failover;

import dev.siaga.rules.failover.FailoverDecision.Follow;
import dev.siaga.rules.failover.FailoverDecision.Hold;
import dev.siaga.rules.failover.FailoverDecision.MarkStandby;
import dev.siaga.rules.failover.FailoverDecision.Promote;
import dev.siaga.rules.failover.FailoverDecision.Release;
import dev.siaga.rules.failover.FailoverDecision.StepDown;
import dev.siaga.rules.failover.Quorum.Holder;
import dev.siaga.rules.failover.Quorum.Reachable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What a city does next, from one snapshot. The fence of the last holder is made certain <em>before</em> anyone
 * contends for the next epoch, so that every winner may be promoted at once, candidates are ranked by positions that no
 * longer move, and the old holder may come back to its own primacy in the meantime. Guards stand first, in the order of
 * safety.
 */
public final class FailoverDecider {
    private FailoverDecider() {}

    public static FailoverDecision decide(Snapshot s) {
        return UpstreamDown.insteadOf(s, DiscardGate.apply(s, Restraint.hold(s, freely(s))));
    }

    private static FailoverDecision freely(Snapshot s) {
        List<String> silent =
                Fence.toExpel(s.permit(), s.evidence(), s.now(), s.estate().timing());
        if (s.permit() instanceof Permit.Primary ended && !silent.isEmpty()) {
            return new FailoverDecision.Expel(
                    silent,
                    Fence.harmlessFrom(ended, s.estate().timing()),
                    Reason.SILENT_MEMBERS,
                    "the permit has ended and " + silent
                            + " don't answer: removing their Pods, for a frozen database would accept writes when it wakes");
        }
        return switch (s.quorum()) {
            case Quorum.Unreachable u ->
                new Hold(
                        u.reason(),
                        "%s (%s): no city is promoted, and the permit of a primary ends".formatted(u.fault(), u.why()));
            case Reachable q ->
                q.holder()
                        .map(h -> h.city().equals(s.self()) ? holding(s, q, h) : following(s, q, h))
                        .orElseGet(() -> Succession.decide(s, q));
        };
    }

    private static FailoverDecision holding(Snapshot s, Reachable q, Holder h) {
        if (Adoption.knownEpoch(s, q) > h.epoch()) {
            return new Release(
                    h.epoch(),
                    Reason.QUORUM_WIPED,
                    "the quorum was set back: it says that this city holds epoch %d, but epoch %d has been"
                            .formatted(h.epoch(), Adoption.knownEpoch(s, q)));
        }
        if (s.permit() instanceof Permit.Primary p && p.epoch() == h.epoch()) {
            return p.endedAt(s.now()) ? fencing(s, q, h, p) : serving(s, q, h);
        }
        if (s.permit() instanceof Permit.Standby standby && standby.epoch() == h.epoch()) {
            return move(q, h)
                    .flatMap(move -> PlannedMove.untold(s, q.epoch().get(), move))
                    .orElseGet(() -> new Release(
                            h.epoch(),
                            Reason.SWITCHING,
                            "this city stands by under its own epoch: handing primacy over"));
        }
        if (Soundness.unchecked(s.unsound())) {
            return Unpromoted.AWAITS_CHECK;
        }
        if (s.unsound().isPresent()) {
            return new Release(
                    h.epoch(),
                    Reason.FENCE_UNSOUND,
                    "this city may not hold primacy: " + s.unsound().get());
        }
        if (move(q, h).isPresent()) {
            return new FailoverDecision.CallOff(
                    h.epoch(),
                    Reason.SWITCHOVER_CALLED_OFF,
                    "the permit has vanished in the middle of a planned move: this city goes on as primary");
        }
        return q.setBack()
                ? Adoption.afterSetBack()
                : new Promote(
                        h.epoch(),
                        Reason.EPOCH_WON,
                        "epoch " + h.epoch() + " is won: writing the permit, then promoting");
    }

    private static FailoverDecision fencing(Snapshot s, Reachable q, Holder h, Permit.Primary ended) {
        if (!Fence.closed(ended, s.evidence(), s.now(), s.estate().timing())) {
            return new Hold(Reason.FENCING, "the permit has ended: waiting until every member is seen read-only");
        }
        return move(q, h)
                .filter(_ -> ended.closed()
                        && Fence.seenClosed(ended, s.evidence(), s.estate().timing()))
                .flatMap(move -> PlannedMove.ended(s, q.epoch().get(), move))
                .orElseGet(() -> new Release(
                        h.epoch(),
                        Reason.PERMIT_ENDED,
                        "the permit has ended and no member accepts writes: giving primacy back"));
    }

    /** The planned move that this holder has begun. */
    private static Optional<EpochRecord.Handover> move(Reachable q, Holder h) {
        return q.epoch()
                .filter(e -> e.epoch() == h.epoch())
                .flatMap(EpochRecord::handover)
                .filter(EpochRecord.Handover::open);
    }

    private static FailoverDecision serving(Snapshot s, Reachable q, Holder h) {
        return switch (s.evidence()) {
            case Evidence.Blind(String why) ->
                new Hold(Reason.LOCAL_CITY_UNOBSERVED, "this city's Patroni can't be observed: " + why);
            case Evidence.Observed seen -> serving(s, q, h, seen);
        };
    }

    private static FailoverDecision serving(Snapshot s, Reachable q, Holder h, Evidence.Observed seen) {
        Optional<EpochRecord> record = q.epoch().filter(e -> e.epoch() == h.epoch());
        Optional<FailoverDecision> urgent = record.flatMap(r -> OtherDatabase.toStepDown(s, r)
                .or(() -> OlderData.toStepDown(s, r))
                .or(() -> CommitsNotWaiting.toRecord(s, q, r)));
        if (urgent.isPresent()) {
            return urgent.get();
        }
        Optional<EpochRecord.Handover> move = move(q, h);
        if (move.isPresent()) {
            return PlannedMove.underway(s, seen, record.get(), move.get());
        }
        if (seen.standsBy()) {
            return Unpromoted.decide(s, q, h, record);
        }
        if (seen.running(Member.Role.PRIMARY).isPresent()) {
            return seen.settings()
                    .flatMap(settings -> ServicesDown.writes(s, q, h, settings))
                    .or(() -> record.flatMap(r -> Namesakes.toWriteDown(s, q, r)))
                    .or(() -> Detour.toEnd(s, q))
                    .or(() -> record.flatMap(r -> PlannedMove.requested(s, q, r)))
                    .or(() -> record.flatMap(r -> ServicesDown.move(s, q, r)))
                    .or(() -> record.flatMap(r -> Receiving.serving(s, q, r)))
                    .or(() -> DiscardGate.waitingRewind(s))
                    .or(() -> BrokenMember.toClone(s, q))
                    .or(() -> RemovedWal.ofReplica(s, q))
                    .or(() -> record.map(r -> ServicesDown.serve(s, q, r)))
                    .orElseGet(() -> ServicesDown.serving(h.epoch()));
        }
        int shortReigns = record.map(EpochRecord::shortReigns).orElse(0);
        Duration limit = s.estate().databaseDownAfter(shortReigns);
        if (seen.primaryMissingFor().compareTo(limit) < 0) {
            return new Hold(
                    Reason.AWAITING_LOCAL_PRIMARY,
                    "this city's Patroni has had no running primary for %d s; primacy is given up after %d s%s if another city can take it"
                                    .formatted(
                                            seen.primaryMissingFor().toSeconds(),
                                            limit.toSeconds(),
                                            shortReigns == 0 ? "" : " (more than usual, for the last reign was short)")
                            + Silence.cause(seen));
        }
        Optional<String> passedOver = s.passedOver();
        if (passedOver.isPresent()) {
            return new StepDown(
                    h.epoch(),
                    Reason.DATABASE_DOWN,
                    "only %s may be primary here, and it is gone or has less than another member: giving up primacy, to choose again"
                            .formatted(passedOver.get()));
        }
        if (!Succession.possible(s, q)) {
            return new Hold(
                    Reason.NO_SUCCESSOR,
                    "this city's Patroni has had no running primary for more than %d s, and no other city can take over: start a member here, or bring another city back"
                                    .formatted(limit.toSeconds())
                            + Silence.cause(seen));
        }
        return new StepDown(
                h.epoch(),
                Reason.DATABASE_DOWN,
                "this city's Patroni has had no running primary for %d s: giving up primacy"
                                .formatted(seen.primaryMissingFor().toSeconds())
                        + Silence.cause(seen));
    }

    private static FailoverDecision following(Snapshot s, Reachable q, Holder h) {
        if (s.permit().epoch() > h.epoch()) {
            return new Hold(
                    Reason.STALE_VIEW, "the permit is of a later epoch than the quorum's answer: looking again");
        }
        if (s.permit() instanceof Permit.Primary p && !p.endedAt(s.now())) {
            return new StepDown(
                    p.epoch(),
                    Reason.SUPERSEDED,
                    h.city() + " holds epoch " + h.epoch() + ": ending this city's permit");
        }
        Optional<FailoverDecision> insteadOfFollowing = q.epoch()
                .filter(last -> last.epoch() == h.epoch() && Adoption.knownEpoch(s, q) <= last.epoch())
                .flatMap(last -> Sealing.decide(s, q, last)
                        .or(() -> OtherDatabase.keptApart(s, q, h))
                        .or(() -> UpstreamDown.lasts(s, q, last)));
        if (insteadOfFollowing.isPresent()) {
            return insteadOfFollowing.get();
        }
        if (s.evidence().settings().isEmpty()) {
            return new Hold(
                    Reason.LOCAL_CITY_UNOBSERVED,
                    "no Patroni member of this city answers" + Silence.cause(s.evidence()));
        }
        Estate.Upstream upstream = s.estate().upstreams().get(h.city());
        if (upstream == null) {
            return new Hold(
                    Reason.UPSTREAM_UNKNOWN, "there is no CityCluster " + h.city() + " to stream from: apply it");
        }
        return UpstreamDown.unlessRisked(
                s, q, h, s.evidence().follows(upstream) ? standingBy(s, q, h) : rejoining(s, q, h, upstream));
    }

    /**
     * A rewind needs a writable source, so a city turns to a new primary only once that one says it is, unless there is
     * nothing to rewind.
     */
    private static FailoverDecision rejoining(Snapshot s, Reachable q, Holder h, Estate.Upstream upstream) {
        if (!q.holderWrites() && !EarlyTurn.possible(s, q, h)) {
            return new Hold(
                    Reason.AWAITING_NEW_PRIMARY,
                    h.city() + " has won epoch " + h.epoch() + ": waiting until it accepts writes");
        }
        return StalledStart.toClone(s, q, h)
                .or(() -> Rejoin.obstacle(s, q))
                .or(() -> Rejoin.fork(s, q, h))
                .orElseGet(() -> new Follow(
                        h.city(),
                        upstream,
                        StandbySlot.toTurnWith(s),
                        h.epoch(),
                        Rejoin.divergence(s, q),
                        Reason.REJOINING,
                        "making this city a standby of " + h.city()));
    }

    private static FailoverDecision standingBy(Snapshot s, Reachable q, Holder h) {
        Optional<FailoverDecision> unturned = Rejoin.unturned(s, q, h);
        if (unturned.isPresent()) {
            return unturned.get();
        }
        if (s.permit() instanceof Permit.Standby standby) {
            return standby.epoch() == h.epoch()
                    ? Rejoin.barren(s, h)
                            .or(() -> StandbyLeader.missing(s))
                            .or(() -> StandbySlot.change(s, h))
                            .or(() -> Receiving.standingBy(s, q))
                            .or(() -> ServicesDown.leftClosed(s))
                            .or(() -> DiscardGate.waitingRewind(s))
                            .or(() -> BrokenMember.toClone(s, q))
                            .or(() -> RemovedWal.ofCity(s, q, h))
                            .or(() -> RemovedWal.ofReplica(s, q))
                            .orElseGet(() -> new Hold(
                                    Reason.FOLLOWING, "standby of " + h.city() + ", which holds epoch " + h.epoch()))
                    : new MarkStandby(
                            h.epoch(), Reason.FOLLOWING, "this city follows " + h.city() + " into epoch " + h.epoch());
        }
        if (s.permit().lastKnown() instanceof Permit.Recloning recloning) {
            return RemovedWal.goesOn(s, h, recloning.until()).orElseGet(() -> Rejoin.reclone(h, recloning.until()));
        }
        if (!s.evidence().certainlyReadOnly()
                && !Fence.closed(s.permit(), s.evidence(), s.now(), s.estate().timing())) {
            return new Hold(
                    Reason.FENCING, "Patroni is told to stand by: waiting until every member is seen in recovery");
        }
        return new MarkStandby(
                h.epoch(), Reason.FOLLOWING, "every member is in recovery: making the permit say standby");
    }
}
