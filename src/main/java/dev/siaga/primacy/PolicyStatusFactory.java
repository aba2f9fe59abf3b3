package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus.LevelEntry;
import dev.siaga.estate.Availabilities;
import dev.siaga.estate.EstateView;
import dev.siaga.incident.mirror.IncidentsElsewhere;
import dev.siaga.operator.Conditions;
import dev.siaga.quorum.MembersFinding;
import dev.siaga.rules.failover.RuleResult;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.PrimaryChange;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.PolicyPhase;
import dev.siaga.rules.words.Counts;
import dev.siaga.rules.words.SiagaLevel;
import dev.siaga.traffic.RoomForecast;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes a policy's status from what was seen and decided; the same sight and decision make the same status. */
final class PolicyStatusFactory {
    private static final int LEVELS_KEPT = 10;
    private static final int REASONS_KEPT = 4;

    private PolicyStatusFactory() {}

    static FailoverPolicyStatus unusable(FailoverPolicy policy, String message) {
        return notRunning(
                policy,
                "Invalid",
                conditions -> List.of(
                        conditions.of("Ready", false, "Invalid", message),
                        conditions.of("Valid", false, "Invalid", message)));
    }

    static FailoverPolicyStatus overLimit(FailoverPolicy policy, String message) {
        return notRunning(
                policy,
                "Adopting",
                conditions -> List.of(conditions.of("Ready", false, ShardTakeover.LIMIT_REACHED, message)));
    }

    private static FailoverPolicyStatus notRunning(
            FailoverPolicy policy, String phase, Function<Conditions, List<Condition>> why) {
        Optional<FailoverPolicyStatus> before = Optional.ofNullable(policy.getStatus());
        Conditions conditions = conditions(policy, before);
        return new FailoverPolicyStatus(
                policy.getMetadata().getGeneration(),
                before.map(FailoverPolicyStatus::holder).orElse(null),
                before.map(FailoverPolicyStatus::lastHolder).orElse(null),
                before.map(FailoverPolicyStatus::epoch).orElse(null),
                before.map(FailoverPolicyStatus::quorumID).orElse(null),
                phase,
                before.map(FailoverPolicyStatus::level).orElse(null),
                before.map(FailoverPolicyStatus::levelReasons).orElse(null),
                before.map(FailoverPolicyStatus::levelSince).orElse(null),
                before.map(FailoverPolicyStatus::levelHistory).orElse(null),
                before.map(FailoverPolicyStatus::lastDecision).orElse(null),
                before.map(FailoverPolicyStatus::switchoverId).orElse(null),
                before.map(FailoverPolicyStatus::history).orElse(null),
                null,
                null,
                null,
                null,
                before.map(FailoverPolicyStatus::copies).orElse(null),
                null,
                null,
                null,
                why.apply(conditions));
    }

    static FailoverPolicyStatus of(
            FailoverPolicy policy,
            EstateView estate,
            Snapshot s,
            RuleResult result,
            Optional<String> obstacle,
            MembersFinding members,
            Function<Conditions, List<Condition>> network,
            Function<PrimaryChange, MoveHistory.Links> linksOf) {
        Optional<FailoverPolicyStatus> before = Optional.ofNullable(policy.getStatus());
        FailoverDecision decision = result.decision();
        AlertLevel readiness = estate.level(s);
        List<LevelEntry> levels = levels(before, readiness, s);
        Optional<ReplicationStatus> replication = ReplicationStatus.of(estate, s);
        IncidentsElsewhere elsewhere = IncidentsElsewhere.of(estate);
        ComparisonStatus comparison =
                ComparisonStatus.of(s.estate().cities(), estate.reading().findings());
        Conditions known = conditions(policy, before);
        List<Condition> conditions = conditions(known, s, readiness, estate, members);
        return new FailoverPolicyStatus(
                policy.getMetadata().getGeneration(),
                holder(s).orElse(null),
                s.lastHolder().map(Object::toString).orElse(null),
                s.highestEpoch() == 0 ? null : s.highestEpoch(),
                estate.quorumID(before.map(FailoverPolicyStatus::quorumID)).orElse(null),
                PolicyPhase.of(s, result),
                readiness.level().word(),
                readiness.reasons().stream().limit(16).toList(),
                levels.getFirst().since(),
                levels,
                DecisionStatus.of(before.map(FailoverPolicyStatus::lastDecision), decision, obstacle, s.now()),
                switchoverId(before, s),
                MoveHistory.of(before, estate.reading(), linksOf),
                LossForecasts.of(
                        before.map(FailoverPolicyStatus::ifLost).orElse(List.of()),
                        s,
                        lost -> RoomForecast.ifLost(estate, lost)),
                null,
                replication
                        .map(now -> now.told(before.map(FailoverPolicyStatus::replication)))
                        .orElse(null),
                DiscardStatus.pending(s, decision).orElse(null),
                DiscardStatus.copies(estate).orElse(null),
                Availabilities.summary(estate, s, elsewhere.listed(), elsewhere.unknownIn(s)),
                SlotStatus.of(s.logicalSlots(), s.estate().cities().size() - 1).orElse(null),
                comparison.rows().orElse(null),
                Stream.of(
                                conditions.stream(),
                                ReplicationStatus.condition(known, replication, s).stream(),
                                comparison.conditions(known).stream(),
                                DiscardStatus.condition(known, decision).stream(),
                                DiscardStatus.archive(known, estate).stream(),
                                network.apply(known).stream())
                        .flatMap(Function.identity())
                        .toList());
    }

    private static Optional<String> holder(Snapshot s) {
        return s.quorum() instanceof Quorum.Reachable q
                ? q.holder().map(h -> h.city().name())
                : Optional.empty();
    }

    private static List<LevelEntry> levels(Optional<FailoverPolicyStatus> before, AlertLevel readiness, Snapshot s) {
        List<LevelEntry> known = before.map(FailoverPolicyStatus::levelHistory).orElse(List.of());
        String level = readiness.level().word();
        if (!known.isEmpty() && known.getFirst().level().equals(level)) {
            return known;
        }
        LevelEntry entered = new LevelEntry(
                level,
                s.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                readiness.reasons().stream().limit(REASONS_KEPT).toList());
        return Stream.concat(Stream.of(entered), known.stream())
                .limit(LEVELS_KEPT)
                .toList();
    }

    private static String switchoverId(Optional<FailoverPolicyStatus> before, Snapshot s) {
        Optional<String> ended = s.quorum() instanceof Quorum.Reachable q
                ? q.epoch()
                        .flatMap(EpochRecord::handover)
                        .filter(h -> !h.open())
                        .map(EpochRecord.Handover::id)
                : Optional.empty();
        return ended.or(() -> before.map(FailoverPolicyStatus::switchoverId)).orElse(null);
    }

    private static List<Condition> conditions(
            Conditions conditions, Snapshot s, AlertLevel readiness, EstateView estate, MembersFinding members) {
        boolean ready = readiness.level() == SiagaLevel.NORMAL || readiness.level() == SiagaLevel.SIAGA_3;
        return List.of(
                conditions.of(
                        "Ready",
                        ready,
                        ready ? "OnePrimary" : "NotReady",
                        ready
                                ? "one city is primary and the others are standbys"
                                : String.join("; ", readiness.reasons())),
                conditions.of("Valid", true, "Valid", "the policy and its CityClusters are valid"),
                quorumReachable(conditions, s.quorum()),
                members.told(conditions),
                fenced(conditions, s, estate),
                covered(conditions, "FreezeCovered", estate.agentFault()),
                covered(conditions, "PromotionCovered", estate.agentFault()),
                RpoCondition.of(conditions, s.estate()),
                writesOpen(
                        conditions,
                        s.observation()
                                .settings()
                                .map(Observation.Settings::writes)
                                .orElse(Observation.Writes.OPEN)));
    }

    private static Condition fenced(Conditions conditions, Snapshot s, EstateView estate) {
        String type = "Fenced";
        if (s.ineligibleReason().isPresent()) {
            return conditions.of(
                    type,
                    false,
                    Reason.FENCE_UNSOUND.word(),
                    s.ineligibleReason().get());
        }
        if (s.permit() instanceof Permit.Absent) {
            return conditions.of(
                    type, false, "NotGuarded", "this city has no permit yet: it gets one when Siaga adopts the estate");
        }
        return estate.unfenced()
                .map(why -> conditions.of(
                        type,
                        false,
                        "AgentUnverified",
                        "a failover from this city would wait for its report, or for kubectl siaga confirm-stopped, because "
                                + why))
                .orElseGet(() -> conditions.of(
                        type,
                        true,
                        "Guarded",
                        "fencing works: a primary in this city stops when its permit has expired"));
    }

    /** The launcher stops a primary and a promotion alike, whatever else is frozen. So one verdict serves two conditions. */
    private static Condition covered(Conditions conditions, String type, Optional<String> agentFault) {
        return conditions.of(
                type,
                agentFault.isEmpty(),
                agentFault.isEmpty() ? "Guarded" : "AgentUnverified",
                agentFault.orElse(
                        "the launcher stops PostgreSQL when the permit expires, also if the agent or the engine is frozen"));
    }

    private static Condition quorumReachable(Conditions conditions, Quorum quorum) {
        String type = "QuorumReachable";
        return switch (quorum) {
            case Quorum.Reachable _ -> conditions.of(type, true, "Reachable", "a majority of the quorum answers");
            case Quorum.Unreachable u ->
                conditions.steady(conditions.of(type, false, u.reason().word(), u.why()), Counts::alike);
        };
    }

    private static Condition writesOpen(Conditions conditions, Observation.Writes writes) {
        return switch (writes) {
            case OPEN -> conditions.of("WritesOpen", true, "Open", "nothing in the configuration closes writes here");
            case REOPENED ->
                conditions.of(
                        "WritesOpen", true, "Reopened", "Siaga had closed writes here, and somebody opened them again");
            case CLOSED ->
                conditions.of(
                        "WritesOpen",
                        false,
                        Reason.SERVICES_DOWN.word(),
                        "all services of this city are down: its database refuses writes until one works again");
            case CLOSED_BY_OTHERS ->
                conditions.of(
                        "WritesOpen",
                        false,
                        "ClosedByOthers",
                        "Patroni's configuration sets default_transaction_read_only, and not by Siaga: remove it to accept writes");
        };
    }

    private static Conditions conditions(FailoverPolicy policy, Optional<FailoverPolicyStatus> before) {
        return new Conditions(
                before.map(FailoverPolicyStatus::conditions).orElse(null),
                policy.getMetadata().getGeneration());
    }
}
