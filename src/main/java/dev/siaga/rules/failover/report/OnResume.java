package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.eligibility.AnnouncedRestore;
import dev.siaga.rules.failover.eligibility.MajorUpgrade;
import dev.siaga.rules.failover.model.Discard;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.TimelineHistory;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** What this city would do if its pause ended now. The decider itself is asked, so the two can't differ. */
public record OnResume(Effect effect, String message) {
    public enum Effect {
        NOTHING,
        /** A failover or a switchover. */
        MOVE,
        REWIND,
        CLONE
    }

    private static final Set<Reason> OF_A_FAILOVER = EnumSet.of(
            Reason.AWAITING_FENCE,
            Reason.AWAITING_LOCAL_PRIMARY,
            Reason.DATABASE_DOWN,
            Reason.HOLDER_LOST,
            Reason.HOLDER_SEALED,
            Reason.HOLDER_SUSPECTED,
            Reason.NO_SUCCESSOR,
            Reason.OLDER_DATA,
            Reason.PRIMARY_UNREACHABLE,
            Reason.YIELDING);

    public static OnResume of(Snapshot paused) {
        Snapshot s = paused.resumed();
        FailoverDecision next = FailoverDecider.decide(s).intended();
        if (OF_A_FAILOVER.contains(next.reason())) {
            return new OnResume(Effect.MOVE, "a failover: " + next.message());
        }
        if (next instanceof FailoverDecision.Demote || next.reason() == Reason.SWITCHING) {
            return new OnResume(Effect.MOVE, "a switchover: " + next.message());
        }
        return announced(s)
                .or(() -> Discard.of(s, next).map(discard -> removing(discard, next)))
                .orElseGet(() -> new OnResume(Effect.NOTHING, "nothing"));
    }

    private static OnResume removing(Discard discard, FailoverDecision next) {
        String members = String.join(", ", discard.members());
        return switch (discard.kind()) {
            case REWIND, REWIND_WITHOUT_COPY ->
                new OnResume(Effect.REWIND, "a rewind of %s: %s".formatted(members, next.message()));
            case DELETE_CLAIMS, REINITIALIZE ->
                new OnResume(Effect.CLONE, "a clone of %s: %s".formatted(members, next.message()));
        };
    }

    /** These begin with a new epoch, so the next decision doesn't show them yet. */
    private static Optional<OnResume> announced(Snapshot s) {
        return s.quorum() instanceof Reachable q
                ? q.holdersRecord().flatMap(last -> restore(s, q, last).or(() -> upgrade(s, last)))
                : Optional.empty();
    }

    private static Optional<OnResume> restore(Snapshot s, Reachable q, EpochRecord last) {
        if (!last.maintenance().check().restored()) {
            return Optional.empty();
        }
        String whom = last.city().equals(s.self())
                ? "this city's replicas and all standby cities: the restored primary is accepted, and later writes are given up"
                : "this city, to the restored primary in " + last.city();
        Optional<TimelineHistory.Beginning> point = AnnouncedRestore.rewindPoint(last);
        boolean untold = last.maintenance().check().fork().isEmpty()
                && Optional.ofNullable(q.heartbeats().get(last.city()))
                        .filter(holder -> holder.timeline() > last.timeline())
                        .isPresent();
        if (untold) {
            return Optional.of(new OnResume(Effect.REWIND, "a rewind or a clone of " + whom));
        }
        return Optional.of(
                point.isPresent()
                        ? new OnResume(Effect.REWIND, "a rewind of " + whom)
                        : new OnResume(Effect.CLONE, "a clone of " + whom));
    }

    private static Optional<OnResume> upgrade(Snapshot s, EpochRecord last) {
        if (last.city().equals(s.self())) {
            return MajorUpgrade.unaccepted(last)
                    .map(_ -> new OnResume(
                            Effect.CLONE,
                            "a clone of each standby city, one at a time: the major upgrade is accepted"));
        }
        return last.maintenance()
                .upgrade()
                .filter(upgrade ->
                        upgrade.remaining().contains(s.self()) && s.permit().epoch() <= upgrade.epoch())
                .map(_ -> new OnResume(
                        Effect.CLONE, "a clone of this city, from the upgraded primary in " + last.city()));
    }
}
