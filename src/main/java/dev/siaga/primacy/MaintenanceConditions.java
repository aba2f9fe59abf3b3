package dev.siaga.primacy;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.operator.Conditions;
import dev.siaga.rules.failover.eligibility.MajorUpgrade;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Maintenance;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.OnResume;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.Counts;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What a policy's status says of a pause, an announced restore and a major upgrade. */
final class MaintenanceConditions {
    private static final String PAUSED = "Paused";
    private static final String UPGRADED = "StandbysUpgraded";

    private MaintenanceConditions() {}

    static List<Condition> of(Conditions conditions, Snapshot s) {
        List<Condition> all = new ArrayList<>();
        if (s.estate().paused()) {
            all.add(paused(conditions, s));
        }
        if (s.quorum() instanceof Quorum.Reachable q) {
            q.holdersRecord()
                    .filter(last -> last.maintenance().check().restoreAnnounced())
                    .ifPresent(last -> all.add(restore(conditions, last)));
            q.epoch()
                    .ifPresent(last -> last.maintenance()
                            .upgrade()
                            .ifPresent(upgrade -> all.add(upgrade(conditions, s, q, last, upgrade))));
        }
        return all;
    }

    /** Whether the status was written in a pause. */
    static boolean showsPause(FailoverPolicy policy) {
        return policy.getStatus() != null
                && policy.getStatus().condition(PAUSED).isPresent();
    }

    private static Condition paused(Conditions conditions, Snapshot s) {
        if (!(s.quorum() instanceof Quorum.Reachable)) {
            return conditions.of(
                    PAUSED,
                    true,
                    Reason.QUORUM_UNREACHABLE.word(),
                    "after the pause: unknown, because the quorum doesn't answer");
        }
        OnResume next = OnResume.of(s);
        String reason = switch (next.effect()) {
            case NOTHING -> "NothingPending";
            case MOVE -> "MovePending";
            case REWIND -> "RewindPending";
            case CLONE -> "ClonePending";
        };
        return conditions.steady(
                conditions.of(PAUSED, true, reason, "after the pause: " + next.message()), Counts::alike);
    }

    private static Condition restore(Conditions conditions, EpochRecord last) {
        String announced = Reason.RESTORE_ANNOUNCED.word();
        return last.maintenance()
                .check()
                .olderData()
                .map(member -> conditions.of(
                        announced,
                        true,
                        Reason.RESTORED.word(),
                        "%s in %s has restored data: the end of the pause accepts it".formatted(member, last.city())))
                .orElseGet(() -> conditions.of(
                        announced,
                        true,
                        announced,
                        "the primary in %s may be restored to an earlier point in time".formatted(last.city())));
    }

    private static Condition upgrade(
            Conditions conditions, Snapshot s, Quorum.Reachable q, EpochRecord last, Maintenance.Upgrade upgrade) {
        // A clone that has streamed once counts: from then on, the time since the upgrade would be too long.
        boolean hasStandby = q.heartbeats().values().stream()
                .anyMatch(city -> !city.city().equals(last.city())
                        && !upgrade.remaining().contains(city.city())
                        && last.isOf(city.systemIdentifier()));
        boolean accepted = MajorUpgrade.unaccepted(last).isEmpty();
        if (upgrade.remaining().isEmpty() && (hasStandby || accepted)) {
            return conditions.of(
                    UPGRADED,
                    true,
                    Reason.UPGRADED.word(),
                    "no city is known to have the database from before the major upgrade");
        }
        String remaining = s.estate().cities().stream()
                .filter(upgrade.remaining()::contains)
                .map(City::name)
                .collect(Collectors.joining(", "));
        String next = accepted
                ? MajorUpgrade.turn(s.estate(), q, upgrade)
                        .map(city -> q.heartbeats().get(city).permitEpoch() > upgrade.epoch()
                                ? city + " is being cloned"
                                : "%s is next: see its condition DiscardPending".formatted(city))
                        .orElse("none of them sends a heartbeat")
                : "the clones begin when the pause ends";
        String progress = "still to be cloned: %s; %s".formatted(remaining.isEmpty() ? "unknown" : remaining, next);
        return hasStandby
                ? conditions.of(UPGRADED, false, Reason.OLD_VERSION.word(), progress)
                : conditions.of(
                        UPGRADED,
                        false,
                        "NoStandby",
                        "there has been no standby since %s, for %d min; %s"
                                .formatted(
                                        upgrade.since(),
                                        Math.max(
                                                0,
                                                Duration.between(upgrade.since(), s.now())
                                                        .toMinutes()),
                                        progress));
    }
}
