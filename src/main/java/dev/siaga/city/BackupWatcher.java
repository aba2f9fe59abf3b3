package dev.siaga.city;

import dev.siaga.api.v1alpha1.CityBackups;
import dev.siaga.api.v1alpha1.CityClusterSpec;
import dev.siaga.estate.EstateState;
import dev.siaga.operator.DurationText;
import dev.siaga.operator.Refusal;
import dev.siaga.rules.watch.Backups;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Measured;
import dev.siaga.rules.watch.Reason;
import dev.siaga.rules.watch.RecoveryWindow;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.CronJobStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.Optional;

/** Learns when the city was last backed up, from a measurement or from the Job that does it. */
@Singleton
class BackupWatcher implements Watcher {
    private final CityValues values;
    private final KubernetesClient client;

    BackupWatcher(CityValues values, KubernetesClient client) {
        this.values = values;
        this.client = client;
    }

    @Override
    public void look(EstateState estate, CityClusterSpec city) {
        String namespace = estate.key().namespace();
        Instant now = Instant.now();
        Optional<CityBackups> wanted = Optional.ofNullable(city.backups());
        Optional<Seen> full = wanted.map(backups -> full(namespace, backups, now));
        Optional<Seen> wal = wanted.map(CityBackups::wal).map(archive -> wal(namespace, archive, now));
        estate.health().backedUp(full.map(seen -> Backups.both(seen.finding(), wal.map(Seen::finding))));
        estate.health().storage().recoveryWindow(full.flatMap(backup -> wal.flatMap(backup::with)));
    }

    /** @param last empty if it isn't known, or makes no sense */
    private record Seen(Backups backups, Finding finding, Optional<Instant> last) {
        Seen {
            last = last.filter(_ -> finding.reason() == Reason.FRESH || finding.reason() == Reason.STALE);
        }

        Optional<RecoveryWindow> with(Seen wal) {
            return last.flatMap(backup -> wal.last()
                    .map(archived -> new RecoveryWindow(
                            backup, backups.maxAge(), archived, wal.backups().maxAge())));
        }
    }

    private Seen full(String namespace, CityBackups wanted, Instant now) {
        Backups backups = new Backups("full backup", DurationText.parse("spec.backups.maxAge", wanted.maxAge()));
        return wanted.cronJob() == null
                ? measured(
                        backups,
                        values.of(
                                namespace,
                                wanted.metric().prometheus(),
                                wanted.metric().query(),
                                now),
                        now)
                : job(namespace, wanted.cronJob(), backups, now);
    }

    private Seen wal(String namespace, CityBackups.Wal wanted, Instant now) {
        return measured(
                new Backups("archived WAL", DurationText.parse("spec.backups.wal.maxAge", wanted.maxAge())),
                values.of(namespace, wanted.prometheus(), wanted.query(), now),
                now);
    }

    private static Seen measured(Backups backups, Measured seconds, Instant now) {
        return new Seen(backups, backups.judge(seconds, now), Backups.instant(seconds));
    }

    private Seen job(String namespace, String name, Backups backups, Instant now) {
        try {
            CronJob job = client.batch()
                    .v1()
                    .cronjobs()
                    .inNamespace(namespace)
                    .withName(name)
                    .get();
            return job == null
                    ? unknown(backups, "there is no CronJob %s in this namespace".formatted(name))
                    : new Seen(backups, judge(job, backups, now), lastSuccess(job));
        } catch (KubernetesClientException e) {
            return unknown(backups, "the CronJob %s can't be read: %s".formatted(name, Refusal.words(e)));
        }
    }

    private static Seen unknown(Backups backups, String why) {
        return new Seen(backups, backups.unknown(why), Optional.empty());
    }

    private static Optional<Instant> lastSuccess(CronJob job) {
        return Optional.ofNullable(job.getStatus())
                .map(CronJobStatus::getLastSuccessfulTime)
                .map(Instant::parse);
    }

    static Finding judge(CronJob job, Backups backups, Instant now) {
        return lastSuccess(job)
                .map(last -> backups.judge(last, now))
                .orElseGet(() -> backups.never(Instant.parse(job.getMetadata().getCreationTimestamp()), now));
    }
}
