package dev.siaga.incident.notice;

import dev.siaga.api.v1alpha1.FailoverPolicy;
import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.Announcer;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.level.DebouncedAlertLevel;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.report.Coordinator;
import dev.siaga.rules.incident.LevelChange;
import dev.siaga.rules.words.City;
import dev.siaga.rules.words.SiagaLevel;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Tells of every change of an estate's readiness: an Event in each city, and a notice from one. */
@Singleton
public class LevelReports {
    private static final Logger LOG = Logger.getLogger(LevelReports.class);
    private static final int REASONS_TOLD = 8;

    private final Announcer announcer;
    private final LevelPost post;
    private final Duration calmAfter;

    LevelReports(
            Announcer announcer,
            LevelPost post,
            @ConfigProperty(name = "siaga.level.better-after", defaultValue = "10S") Duration calmAfter) {
        this.announcer = announcer;
        this.post = post;
        this.calmAfter = calmAfter;
    }

    public void report(FailoverPolicy policy, EstateState estate, Snapshot seen) {
        DebouncedAlertLevel before =
                estate.reportedLevel().orElseGet(() -> remembered(policy, AlertLevel.of(seen), seen.now()));
        DebouncedAlertLevel now = before.seen(seen, calmAfter);
        estate.levelReported(now);
        LevelChange change = change(estate.key(), seen, before.told().level(), now);
        if (change.level() != change.before()) {
            tell(policy, change, speaks(seen));
        } else if (change.level() != SiagaLevel.NORMAL && speaks(seen)) {
            post.affirm(change, seen.now());
        }
    }

    /** After a restart only what has changed since is news. */
    private static DebouncedAlertLevel remembered(FailoverPolicy policy, AlertLevel seen, Instant now) {
        Optional<FailoverPolicyStatus> status = Optional.ofNullable(policy.getStatus());
        return DebouncedAlertLevel.at(
                status.flatMap(s -> SiagaLevel.of(s.level())
                                .map(level -> new AlertLevel(
                                        level,
                                        Optional.ofNullable(s.levelReasons()).orElse(List.of()))))
                        .orElse(seen),
                now);
    }

    private static LevelChange change(EstateKey estate, Snapshot seen, SiagaLevel before, DebouncedAlertLevel now) {
        return new LevelChange(
                estate.namespace(),
                estate.policy(),
                seen.self().name(),
                seen.estate().cities().stream().map(City::name).toList(),
                before,
                now.told().level(),
                seen.now(),
                now.leftNormal(),
                now.told().reasons().stream().limit(REASONS_TOLD).toList());
    }

    private void tell(FailoverPolicy policy, LevelChange change, boolean speaks) {
        LOG.infof(
                "estate=%s/%s city=%s level=%s %s",
                change.namespace(),
                change.policy(),
                change.seenIn(),
                change.level().word(),
                change.text());
        if (change.level().compareTo(change.before()) > 0) {
            announcer.warning(policy, "LevelWorse", change.text());
        } else {
            announcer.normal(
                    policy, change.level() == SiagaLevel.NORMAL ? "LevelNormal" : "LevelBetter", change.text());
        }
        if (speaks) {
            post.tell(change);
        }
    }

    /** One city for all; without a quorum each for itself, for it can't know who else does. */
    private static boolean speaks(Snapshot seen) {
        return seen.quorum() instanceof Quorum.Unreachable
                || Coordinator.of(seen.estate(), seen.quorum())
                        .filter(seen.self()::equals)
                        .isPresent();
    }
}
