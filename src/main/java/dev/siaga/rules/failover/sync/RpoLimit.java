package dev.siaga.rules.failover.sync;

import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.RpoBudget;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps a primary that has lost the quorum from acknowledging more writes than a failover may lose.
 *
 * <p>Its commits first wait for another city. That costs nothing if only the quorum is slow, and is undone after the next
 * renewal. Where Siaga can't make them wait, it stops the primary.
 */
public final class RpoLimit {
    /** The engine shows a change of its configuration within this time. */
    private static final Duration TO_CONFIGURE = Duration.ofMillis(1500);

    private RpoLimit() {}

    public static Optional<FailoverDecision> decide(Snapshot s) {
        if (!(s.permit() instanceof Permit.Primary permit)
                || s.silence().time().compareTo(RpoBudget.SILENCE) < 0
                || !overdue(s)
                || s.estate().dryRun()) {
            return Optional.empty();
        }
        if (permit.endedAt(s.now())) {
            // The engine would notice that only in its next loop.
            return s.observation().running(Member.Role.PRIMARY).map(_ -> stop(permit));
        }
        Optional<Observation.SyncStandbyNames> configured =
                s.observation().settings().map(Observation.Settings::awaited);
        if (s.observation().standsBy() || configured.isEmpty()) {
            return Optional.empty();
        }
        if (!canWait(s, configured.get())) {
            return Optional.of(stop(permit));
        }
        if (configured.get().names().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(hadTimeToConfigure(s, permit) ? stop(permit) : waitForStandbys(s));
    }

    /** Whether the last renewal is so old that writes which no other city has would count against the RPO. */
    static boolean overdue(Snapshot s) {
        return s.permit() instanceof Permit.Primary permit && !s.now().isBefore(due(s, permit));
    }

    private static Instant due(Snapshot s, Permit.Primary permit) {
        Timing timing = s.estate().timing();
        return permit.renewedAt(timing).plus(RpoBudget.of(timing).limitAfter());
    }

    /** Only a poll that began later shows that the change wasn't taken. */
    private static boolean hadTimeToConfigure(Snapshot s, Permit.Primary permit) {
        Instant silent = s.now().minus(s.silence().time()).plus(RpoBudget.SILENCE);
        return s.observation() instanceof Observation.Observed seen
                && Stream.of(due(s, permit), silent).allMatch(from -> seen.at().isAfter(from.plus(TO_CONFIGURE)));
    }

    /** Names that somebody else has set may be those of this city's own replicas, and Siaga doesn't replace them. */
    private static boolean canWait(Snapshot s, Observation.SyncStandbyNames configured) {
        return !configured.overwritten()
                && (configured.ours() || configured.names().isEmpty())
                && s.streams().notWaiting().isEmpty();
    }

    private static FailoverDecision waitForStandbys(Snapshot s) {
        // PostgreSQL can't tell a member of this city from another city's member of the same name.
        List<String> standbys = s.silence().standbyLeaders().stream()
                .filter(name ->
                        s.observation().members().stream().map(Member::name).noneMatch(name::equals))
                .distinct()
                .toList();
        return new FailoverDecision.SetSyncStandbyNames(
                Optional.of(SyncStandbySelection.names(
                        1, standbys.isEmpty() ? List.of(SyncStandbySelection.NOBODY) : standbys)),
                Reason.RPO_LIMIT,
                "the quorum doesn't answer: commits wait for another city, so that a failover loses no more than the RPO");
    }

    private static FailoverDecision stop(Permit.Primary permit) {
        return new FailoverDecision.StepDown(
                permit.epoch(),
                Reason.RPO_LIMIT,
                "the quorum doesn't answer: stopping the primary, so that a failover loses no more than the RPO");
    }
}
