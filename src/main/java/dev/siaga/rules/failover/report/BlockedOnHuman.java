package dev.siaga.rules.failover.report;

import dev.siaga.rules.failover.eligibility.Adoption;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;

/** What stands still until a human acts, when a city holds for some reason and that doesn't pass by itself. Each {@code Reason} says its own. */
public enum BlockedOnHuman {
    /** Nothing: it passes, or what causes it is told by itself, such as a quorum that doesn't answer. */
    NOTHING,
    /** The estate's first guard: its primary works, and no other city would take over. */
    GUARD,
    /** The same for an estate that had its fence, and lost it while this city still manages it: somebody may have pruned a policy. */
    LOST_FENCE,
    /** All writes, if it lasts. */
    WRITES,
    /** All writes, at once: the policy wants a human to decide. */
    WRITES_BY_POLICY;

    /** The same reason may hold up all writes in one city, and nothing in another. */
    public static BlockedOnHuman of(Snapshot seen, FailoverDecision decision) {
        if (!(decision instanceof Hold hold) || !(seen.quorum() instanceof Quorum.Reachable quorum)) {
            return NOTHING;
        }
        BlockedOnHuman lasting = switch (hold.reason()) {
            case ADOPTION_AWAITS_CITIES, ADOPTION_AWAITS_PRIMARY, OTHER_DATABASE, TWO_PRIMARIES -> GUARD;
            case DRY_RUN, NO_CANDIDATE, NO_SUCCESSOR, PAUSED, QUORUM_WIPED, STALE_VIEW, YIELDING -> WRITES;
            case FENCE_UNCONFIRMED, RECOVERY_POINT_EXCEEDED -> WRITES_BY_POLICY;
            default -> NOTHING;
        };
        return switch (lasting) {
            case NOTHING -> NOTHING;
            case GUARD, LOST_FENCE -> unguarded(seen, quorum);
            case WRITES, WRITES_BY_POLICY -> nobodyWrites(seen, quorum) ? lasting : NOTHING;
        };
    }

    private static BlockedOnHuman unguarded(Snapshot seen, Quorum.Reachable quorum) {
        if (seen.estate().dryRun() || quorum.holder().isPresent()) {
            return NOTHING;
        }
        if (Adoption.orphaned(seen, quorum)) {
            return WRITES;
        }
        // A policy that is applied again has no permit yet, and may wait long for the other cities' policies.
        return quorum.epoch().isPresent() && !(seen.permit() instanceof Permit.Absent) ? LOST_FENCE : GUARD;
    }

    private static boolean nobodyWrites(Snapshot seen, Quorum.Reachable quorum) {
        return quorum.holder()
                .map(holder ->
                        holder.city().equals(seen.self()) && (!mayWrite(seen) || databaseStaysDown(seen, quorum)))
                .orElseGet(() -> Adoption.wasGuarded(seen, quorum));
    }

    private static boolean mayWrite(Snapshot seen) {
        return seen.permit() instanceof Permit.Primary permit && !permit.endedAt(seen.now());
    }

    /** Longer than the policy's patience: primacy would have been given up if another city could take it. */
    private static boolean databaseStaysDown(Snapshot seen, Quorum.Reachable quorum) {
        Duration timeout = seen.estate()
                .timing()
                .databaseDownAfter(quorum.epoch().map(EpochRecord::shortTerms).orElse(0));
        return seen.observation() instanceof Observation.Observed own
                && own.primaryMissingFor().compareTo(timeout) >= 0;
    }
}
