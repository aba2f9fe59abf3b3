package dev.siaga.rules.failover;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.FailoverDecision.StepDown;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum.Holder;
import dev.siaga.rules.failover.model.Quorum.Reachable;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Timing;
import dev.siaga.rules.failover.model.UnreachableMembers;
import dev.siaga.rules.failover.model.WaitOrder;
import dev.siaga.rules.failover.sync.LocalSuccessor;
import dev.siaga.rules.words.Longer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What the primary city does while it sees no running primary. */
final class LocalFailure {
    private LocalFailure() {}

    static Optional<FailoverDecision> await(Snapshot s, Reachable q) {
        if (s.observation() instanceof Observation.Missing(String why)) {
            return Optional.of(new Hold(
                    Reason.LOCAL_CITY_UNOBSERVED,
                    "this city's %s can't be observed: %s".formatted(s.engineName(), why)));
        }
        if (downtime(s).compareTo(limit(s, q)) >= 0 || LocalSuccessor.of(s, q).isPresent()) {
            return Optional.empty();
        }
        String longer = shortTerms(q) == 0
                ? ""
                : " (more than usual, because the last primary failed soon after its promotion)";
        return Optional.of(new Hold(
                Reason.AWAITING_LOCAL_PRIMARY,
                withoutPrimary(
                        s,
                        "%d s; the primary role is released after %d s%s if another city can take it"
                                .formatted(downtime(s).toSeconds(), limit(s, q).toSeconds(), longer)),
                LocalSuccessor.isToCome(s)
                        ? List.of(WaitOrder.PUBLISH_PRIMARY)
                        : List.of(WaitOrder.PUBLISH_PRIMARY, WaitOrder.RELEASE_LEADER_LOCK)));
    }

    static FailoverDecision stepDown(Snapshot s, Reachable q, Holder h) {
        Optional<Member.Running> successor = LocalSuccessor.of(s, q);
        if (successor.isPresent()) {
            return new StepDown(
                    h.epoch(),
                    Reason.DATABASE_DOWN,
                    "the primary has stopped, and only it may lead in this epoch: releasing the primary role, so that %s is compared with the other cities"
                            .formatted(successor.get().name()));
        }
        Optional<String> passedOver = s.passedOver();
        if (passedOver.isPresent()) {
            return new StepDown(
                    h.epoch(),
                    Reason.DATABASE_DOWN,
                    "only %s may be primary here, and it is gone or has less than another member: releasing the primary role, for a new election"
                            .formatted(passedOver.get()));
        }
        if (!Election.possible(s, q)) {
            return new Hold(
                    Reason.NO_SUCCESSOR,
                    withoutPrimary(
                            s,
                            "more than %d s, and no other city can take over: start a member here, or bring another city back"
                                    .formatted(limit(s, q).toSeconds())));
        }
        return new StepDown(
                h.epoch(),
                Reason.DATABASE_DOWN,
                withoutPrimary(s, downtime(s).toSeconds() + " s: releasing the primary role"));
    }

    private static String withoutPrimary(Snapshot s, String howLong) {
        return stalled(s)
                .map(primary -> "%s, so the primary %s hasn't been able to commit for %s"
                        .formatted(primary.reported(), primary.name(), howLong))
                .orElseGet(() -> "this city's %s has had no running primary for %s%s"
                        .formatted(s.engineName(), howLong, UnreachableMembers.cause(s.observation())));
    }

    /** A primary counts as stalled only when it has been that for {@code databaseDownAfter}. */
    private static Duration downtime(Snapshot s) {
        Duration before = stalled(s).isPresent() ? s.estate().timing().databaseDownAfter() : Duration.ZERO;
        return s.observation() instanceof Observation.Observed seen
                ? seen.primaryMissingFor().plus(before)
                : Duration.ZERO;
    }

    private static Optional<Member.Stopped> stalled(Snapshot s) {
        return s.observation().members().stream()
                .filter(Member::stalled)
                .map(Member.Stopped.class::cast)
                .findFirst();
    }

    private static Duration limit(Snapshot s, Reachable q) {
        Duration usual = promotesAfterSwitchover(s, q)
                ? s.estate().timing().databaseDownAfter(shortTerms(q))
                : s.estate().databaseDownAfter(shortTerms(q));
        Timing.LockTiming lock = s.observation()
                .settings()
                .map(Observation.Settings::timing)
                .orElse(s.estate().timing().lock());
        // One loop until a replica sees that the lock has expired, and one for its promotion.
        return awaitsLock(s) ? Longer.of(usual, lock.ttl().plus(lock.loopWait().multipliedBy(2))) : usual;
    }

    /**
     * A synchronous estate gives a dead primary only a few seconds. The target of a switchover isn't dead, but its
     * promotion can take longer than that, and giving up would turn the switchover into a failover.
     */
    private static boolean promotesAfterSwitchover(Snapshot s, Reachable q) {
        return s.lastPrimary().isEmpty()
                && q.holdersRecord().flatMap(Promotion::switchoverWin).isPresent();
    }

    /**
     * After the loss of the primary's Node, a replica can take over only when the leader lock has expired. Giving up
     * sooner gains nothing, because the fence of a silent member takes longer than that.
     * A permit that names a member lets no replica take over.
     */
    private static boolean awaitsLock(Snapshot s) {
        List<Member> members = s.observation().members();
        return s.permit() instanceof Permit.Primary permit
                && permit.member().isEmpty()
                && members.stream().anyMatch(Member.Silent.class::isInstance)
                && members.stream().anyMatch(m -> m instanceof Member.Running replica && replica.canLead());
    }

    private static int shortTerms(Reachable q) {
        return q.holdersRecord().map(EpochRecord::shortTerms).orElse(0);
    }
}
