package dev.siaga.rules.failover.standby;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.sync.LocalSuccessor;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * With some engines a primary that the fence has stopped stays down while its city is configured as primary. Nobody can
 * see then how much WAL it has. So Siaga makes that city a standby of nowhere, and the old primary starts in recovery.
 */
public final class FencedPrimary {
    /** A city may take its own primacy back right after these waits. That is faster if it never was a standby. */
    private static final Set<Reason> SHORT_WAITS = EnumSet.of(
            Reason.STALE_VIEW, Reason.YIELDING, Reason.ADOPTION_AWAITS_CITIES, Reason.ADOPTION_AWAITS_PRIMARY);

    private FencedPrimary() {}

    public static FailoverDecision insteadOf(Snapshot s, FailoverDecision decision) {
        boolean waits = decision instanceof FailoverDecision.Hold && !SHORT_WAITS.contains(decision.reason())
                || decision instanceof FailoverDecision.ReportFinalLsn;
        boolean rejoins = decision instanceof FailoverDecision.Follow || decision instanceof FailoverDecision.Reclone;
        if (s.estate().engine().restartsFencedPrimary()
                || !(waits || rejoins)
                || !(s.quorum() instanceof Quorum.Reachable q)
                || q.holds(s.self())
                || !(s.permit() instanceof Permit.Primary ended)
                || !ended.endedAt(s.now())
                || s.observation().settings().isEmpty()
                || s.observation().members().stream().anyMatch(Member::promoting)
                || LocalSuccessor.awaitsElection(s, q)) {
            return decision;
        }
        if (!s.observation().standsBy()) {
            return new FailoverDecision.StopReceiving(
                    ended.epoch(),
                    Reason.FENCING,
                    "the permit has expired: making this city a standby without an upstream, so that its old primary starts in recovery");
        }
        return q.holder().isEmpty() ? chooseFurthest(s).orElse(decision) : decision;
    }

    /**
     * Once it runs in recovery, the old primary sends its fork to each city that still follows it. So such a city must
     * have stopped receiving before it is checked for a fork. With any engine that holds in a synchronous estate, where
     * WAL that arrives after the check would confirm commits of the new primary.
     */
    public static Optional<FailoverDecision> disconnectStandby(Snapshot s, Quorum.Reachable q, Quorum.Holder h) {
        boolean exposed = (!s.estate().engine().restartsFencedPrimary()
                        || s.estate().commits().synchronous())
                && s.permit().lastKnown() instanceof Permit.Standby standby
                && q.epoch()
                        .filter(last ->
                                last.timelines().seizedAfter(standby.epoch()).isPresent())
                        .isPresent();
        boolean stopped = s.observation().receivesNothing()
                && (s.streams().stoppedReceiver().isPresent()
                        || s.observation().running(Member.Role.STANDBY_LEADER).isEmpty());
        return exposed && !stopped
                ? Optional.of(new FailoverDecision.StopReceiving(
                        h.epoch(),
                        Reason.REJOINING,
                        "this city stops receiving from the old primary before it follows " + h.city()))
                : Optional.empty();
    }

    /** The engine has tried to fail over inside the city meanwhile, to a member that may have less. */
    private static Optional<FailoverDecision> chooseFurthest(Snapshot s) {
        return s.observation()
                .running(Member.Role.STANDBY_LEADER)
                .filter(_ -> s.observation().receivesNothing())
                .flatMap(leader -> s.observation().furthest().filter(most -> most.isAheadOf(leader)))
                .map(most -> new FailoverDecision.ChooseStandbyLeader(
                        most.name(),
                        Reason.FENCING,
                        most.name() + " has the most WAL in this city: making it the standby leader"));
    }
}
