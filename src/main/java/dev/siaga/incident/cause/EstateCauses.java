package dev.siaga.incident.cause;

import dev.siaga.estate.EstateKey;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.BlockedOnHuman;
import dev.siaga.rules.failover.sync.SyncReplicationStatus;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Cause;
import dev.siaga.rules.incident.Situation;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What in a sight and a decision is the cause of an incident, in words: pure functions of both. */
final class EstateCauses {
    private EstateCauses() {}

    static String quorumKey(EstateKey estate, Snapshot seen) {
        return "quorum/%s/%s".formatted(seen.self(), estate.policy());
    }

    static Optional<Cause> quorum(EstateKey estate, Snapshot seen) {
        return switch (seen.quorum()) {
            case Quorum.Reachable _ -> Optional.empty();
            case Quorum.Unreachable u ->
                Optional.of(
                        u.reason() == Reason.QUORUM_UNREACHABLE
                                ? silent(estate, seen, u.why())
                                : refusing(estate, seen, u));
        };
    }

    private static Cause silent(EstateKey estate, Snapshot seen, String why) {
        int cities = seen.estate().votes();
        return cause(
                estate,
                seen,
                quorumKey(estate, seen),
                "The quorum of %s doesn't answer %s".formatted(estate.policy(), seen.self()),
                "%s. Nobody is promoted from here, and a primary here stops accepting writes; whether another city does can't be seen from here. See that etcd runs in at least %d of the %d %s and that they reach this one: the estate goes on by itself when it answers again"
                        .formatted(
                                why,
                                cities / 2 + 1,
                                cities,
                                seen.estate().witness().isPresent() ? "places" : "cities"),
                Severity.SEV1,
                Optional.of(situation(seen)),
                List.of(seen.self().name()));
    }

    /** No city is down: it is the quorum that a human has to see to. */
    private static Cause refusing(EstateKey estate, Snapshot seen, Quorum.Unreachable quorum) {
        return cause(
                estate,
                seen,
                quorumKey(estate, seen),
                "The quorum of %s takes nothing that %s writes".formatted(estate.policy(), seen.self()),
                "%s: %s. Nobody is promoted, and a primary here stops accepting writes; the estate goes on by itself when the quorum takes writes again"
                        .formatted(quorum.fault(), quorum.why()),
                Severity.SEV1,
                Optional.empty(),
                List.of(seen.self().name()));
    }

    /** Without a majority this city sees only itself: with its own database dead as well, nothing is seen that works. */
    private static Situation situation(Snapshot seen) {
        return seen.observation() instanceof Observation.Observed own
                        && own.furthest().isEmpty()
                ? Situation.THREE_CITIES_DOWN
                : Situation.TWO_OF_THREE_CITIES_DOWN;
    }

    static String fenceKey(EstateKey estate, Snapshot seen) {
        return "fence/%s/%s".formatted(seen.self(), estate.policy());
    }

    /** A city that is made anew has an incident already: that of the failover, or of its lag. */
    static Optional<Cause> fence(EstateKey estate, Snapshot seen) {
        return seen.ineligibleReason()
                .filter(_ -> !(seen.permit() instanceof Permit.Recloning))
                .map(why -> cause(
                        estate,
                        seen,
                        fenceKey(estate, seen),
                        "%s can't rely on %s".formatted(estate.policy(), seen.self()),
                        why + ". Until then this city can't become primary, and the estate is one city short",
                        Severity.SEV3,
                        Optional.empty(),
                        List.of(seen.self().name())));
    }

    static String discardKey(EstateKey estate, Snapshot seen) {
        return "discard/%s/%s".formatted(seen.self(), estate.policy());
    }

    static Optional<Cause> discard(EstateKey estate, Snapshot seen, FailoverDecision decision) {
        return decision instanceof FailoverDecision.AwaitDiscard waiting && waiting.needsHuman()
                ? Optional.of(cause(
                        estate,
                        seen,
                        discardKey(estate, seen),
                        "Data of %s in %s must go: a human must decide".formatted(estate.policy(), seen.self()),
                        waiting.message(),
                        Severity.SEV3,
                        Optional.empty(),
                        List.of(seen.self().name())))
                : Optional.empty();
    }

    static String commitsKey(EstateKey estate, Snapshot seen) {
        return "commits/%s/%s".formatted(seen.self(), estate.policy());
    }

    /** Known in the primary's city alone. */
    static Optional<Cause> commits(EstateKey estate, Snapshot seen) {
        return SyncReplicationStatus.lacking(seen)
                .map(how -> how instanceof SyncReplicationStatus.TooFew
                        ? commits(
                                estate,
                                seen,
                                "Commits of %s wait: too few cities receive them".formatted(estate.policy()),
                                "Nothing is lost, and nothing is acknowledged. Writes go on by themselves when enough other cities stream from %s again, or at once if onReplicasLost of the policy is set to Degrade",
                                Severity.SEV1)
                        : commits(
                                estate,
                                seen,
                                "A failover of %s may lose writes".formatted(estate.policy()),
                                "Too few other cities stream from %s, so replication is asynchronous, as onReplicasLost of the policy allows. It becomes synchronous again when enough cities stream",
                                Severity.SEV3));
    }

    private static Cause commits(EstateKey estate, Snapshot seen, String title, String summary, Severity severity) {
        return cause(
                estate,
                seen,
                commitsKey(estate, seen),
                title,
                summary.formatted(seen.self()),
                severity,
                Optional.empty(),
                List.of(seen.self().name()));
    }

    /**
     * Of which successions this city knows whether they are held up, by the epoch before: of the last one, unless another city holds it, and of the
     * one that led to today's holder. None while the quorum can't say.
     */
    static List<String> heldKeys(EstateKey estate, Snapshot seen) {
        if (!(seen.quorum() instanceof Quorum.Reachable quorum)) {
            return List.of();
        }
        List<String> keys = new ArrayList<>();
        if (quorum.holder().isPresent()) {
            keys.add(heldKey(estate, seen.knownEpoch() - 1));
        }
        if (quorum.holder().isEmpty() || quorum.holds(seen.self())) {
            keys.add(heldKey(estate, seen.knownEpoch()));
        }
        return keys;
    }

    private static String heldKey(EstateKey estate, long epoch) {
        return "held/%s/%d".formatted(estate.policy(), epoch);
    }

    static Optional<Cause> held(EstateKey estate, Snapshot seen, FailoverDecision decision) {
        return switch (BlockedOnHuman.of(seen, decision)) {
            case NOTHING -> Optional.empty();
            case GUARD ->
                Optional.of(held(
                        estate,
                        seen,
                        "%s isn't managed by Siaga yet".formatted(estate.policy()),
                        decision.message() + ". Until then no city takes over from another",
                        Severity.SEV3));
            case LOST_FENCE ->
                Optional.of(held(
                        estate,
                        seen,
                        "%s has lost its fence".formatted(estate.policy()),
                        "the FailoverPolicy or the permit of the primary city was deleted, so no city would take over. Apply the policy there again, or delete it in all cities. "
                                + decision.message(),
                        Severity.SEV2));
            case WRITES, WRITES_BY_POLICY ->
                Optional.of(held(
                        estate,
                        seen,
                        "Nobody takes over %s: a human must decide".formatted(estate.policy()),
                        decision.message() + ". No city is known to accept writes meanwhile",
                        Severity.SEV1));
        };
    }

    private static Cause held(EstateKey estate, Snapshot seen, String title, String summary, Severity severity) {
        return cause(
                        estate,
                        seen,
                        heldKey(estate, seen.knownEpoch()),
                        title,
                        summary,
                        severity,
                        Optional.empty(),
                        seen.estate().cities().stream().map(City::name).toList())
                .sharedByAll();
    }

    private static Cause cause(
            EstateKey estate,
            Snapshot seen,
            String key,
            String title,
            String summary,
            Severity severity,
            Optional<Situation> situation,
            List<String> cities) {
        return new Cause(
                key,
                title,
                summary,
                severity,
                situation,
                new Affected(cities, List.of(), List.of(estate.policy())),
                seen.now());
    }
}
