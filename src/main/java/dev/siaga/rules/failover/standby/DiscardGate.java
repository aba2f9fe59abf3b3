package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.eligibility.SystemIdMismatch;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.DiscardPolicy;
import dev.siaga.rules.failover.model.DiscardPolicy.Mode;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.AwaitDiscard;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Storage.Copy;
import dev.siaga.rules.failover.model.Storage.Inspection;
import java.util.List;
import java.util.Optional;

/**
 * Every act that rewinds, empties or deletes data passes here. It keeps I8: no copy that holds commits which no other
 * has is destroyed, unless it was kept or a human approved.
 */
public final class DiscardGate {
    private DiscardGate() {}

    /** The decision itself if it may be carried out, and else what it waits for. */
    public static FailoverDecision apply(Snapshot s, FailoverDecision decision) {
        return Discard.of(s, decision)
                .flatMap(discard -> obstacle(s, decision, discard))
                .orElse(decision);
    }

    private static Optional<FailoverDecision> obstacle(Snapshot s, FailoverDecision decision, Discard discard) {
        DiscardPolicy policy = s.estate().discard();
        Optional<Inspection> inspection =
                Optional.ofNullable(s.storage().inspections().get(discard.kind()));
        var held =
                new Held(decision, discard, inspection.map(Inspection::claims).orElse(List.of()));
        if (s.estate().paused() || !s.observation().unpaused()) {
            return held.until(Reason.PAUSED, "That waits while the policy or %s is paused".formatted(s.engineName()));
        }
        if (!hasSecondCopy(s)) {
            return held.until(
                    Reason.NO_SECOND_COPY, "That waits until another city runs a current copy of the database");
        }
        if (inspection.isEmpty()) {
            return held.until(Reason.KEEPING_COPY, "It inspects the members first");
        }
        if (inspection.get().refusal().isPresent()) {
            return held.until(
                    Reason.DISCARD_REFUSED,
                    "It can't: " + inspection.get().refusal().get());
        }
        boolean approved = discard.approvedBy(policy);
        Optional<String> question = question(policy, discard, inspection.get());
        if (question.isPresent() && !approved) {
            return held.asking(false, question.get());
        }
        if (policy.mode() != Mode.KEEP || !discard.needsCopy()) {
            return Optional.empty();
        }
        return switch (inspection.get().copy()) {
            case Copy.Assured _ -> Optional.empty();
            // Who was asked something else has approved the act, and still expects the copy. That wait has an end.
            case Copy.Pending(String what) -> approved && question.isEmpty() ? Optional.empty() : held.copying(what);
            case Copy.Impossible(String why) ->
                approved ? Optional.empty() : held.asking(true, "No copy can be made: " + why);
        };
    }

    /** Whether a replica that has passed the gate gets a new volume, because its old one is the copy. */
    public static boolean keepsVolume(Snapshot s, FailoverDecision.Reinitialize decision) {
        return s.estate().discard().mode() == Mode.KEEP
                && decision.reason() != Reason.WAL_REMOVED
                && !(s.storage().inspections().get(Discard.Kind.REINITIALIZE) instanceof Inspection found
                        && found.copy() instanceof Copy.Impossible);
    }

    /** Why a human must decide, even if a copy can be made. */
    private static Optional<String> question(DiscardPolicy policy, Discard discard, Inspection inspection) {
        if (!inspection.spared().isEmpty()) {
            return Optional.of("The data of %s may be old on purpose: it is delayed, or never promoted"
                    .formatted(String.join(", ", inspection.spared())));
        }
        if (discard.kind() == Discard.Kind.DELETE_CLAIMS && discard.cause() == Reason.START_FAILED) {
            return Optional.of("The members may only be in a long recovery");
        }
        return Optional.of("The policy says discard: Ask").filter(_ -> policy.mode() == Mode.ASK);
    }

    /** Another city runs the same database in the present epoch: as the primary, or as a standby if the primary is here. */
    private static boolean hasSecondCopy(Snapshot s) {
        if (!(s.quorum() instanceof Quorum.Reachable q)) {
            return false;
        }
        if (!q.holds(s.self())) {
            return q.holderWrites()
                    && (!SystemIdMismatch.differsFromHolder(q, s.observation().systemIdentifier())
                            || AfterUpgrade.runsPrevious(s, q));
        }
        return q.heartbeats().values().stream()
                .filter(b -> !SystemIdMismatch.differ(s.observation().systemIdentifier(), b.systemIdentifier()))
                .anyMatch(b -> b.role() == Heartbeat.Role.STANDBY
                        && b.healthy() > 0
                        && b.permitEpoch() == s.permit().epoch());
    }

    /** A guard waits inside pg_rewind, so its member is down. The report of one that runs is out of date. */
    public static Optional<FailoverDecision> waitingRewind(Snapshot s) {
        return s.storage().waiting().stream()
                .filter(_ -> !s.storage().refuses(Discard.Kind.REWIND_WITHOUT_COPY))
                .filter(rewind -> s.observation().members().stream()
                        .anyMatch(member -> member instanceof Member.Stopped
                                && member.name().equals(rewind.member())))
                .findFirst()
                .map(rewind -> new FailoverDecision.AllowRewind(
                        rewind.member(),
                        rewind.id(),
                        rewind.paused() ? Reason.REWIND_PAUSED : Reason.REJOINING,
                        rewind.paused()
                                ? "%s began to rewind %s in a pause".formatted(s.engineName(), rewind.member())
                                : "the guard script of %s can't make the whole copy".formatted(rewind.member())));
    }

    private record Held(FailoverDecision decision, Discard discard, List<String> claims) {
        Optional<FailoverDecision> until(Reason reason, String why) {
            return waiting(false, reason, why);
        }

        Optional<FailoverDecision> copying(String what) {
            return waiting(true, Reason.KEEPING_COPY, "It waits for " + what);
        }

        /** @param copies whether Siaga goes on trying to make the copy. Only an attempt shows that it is still impossible */
        Optional<FailoverDecision> asking(boolean copies, String why) {
            return waiting(
                    copies,
                    Reason.AWAITING_APPROVAL,
                    "%s. To approve it, run kubectl siaga discard --approve %s".formatted(why, discard.id()));
        }

        private Optional<FailoverDecision> waiting(boolean copies, Reason reason, String why) {
            return Optional.of(new AwaitDiscard(
                    decision,
                    discard,
                    copies,
                    reason,
                    "Siaga would %s (%s). %s".formatted(discard.described(claims), decision.message(), why)));
        }
    }
}
