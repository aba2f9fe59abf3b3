package dev.siaga.simulation;

import dev.siaga.primacy.Replica;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Permit;
import java.util.Optional;

/** How a city's databases stop, and with which data they start again. */
final class Restarts {
    /** An empty database that got this far would count as an upgrade of the estate's. */
    static final long SOON_WRITTEN = 4_000;

    private final SimEstate estate;
    private final World world;

    Restarts(SimEstate estate) {
        this.estate = estate;
        this.world = estate.world;
    }

    /** The members of a standby city are killed. At each start they answer long before they have replayed their WAL. */
    Optional<Runnable> slowReplay(SimCity city) {
        if (!city.kube.config.standby() || !(city.kube.permit() instanceof Permit.Standby)) {
            return Optional.empty();
        }
        city.members.forEach(member -> {
            member.database.replay.slow = true;
            member.kill();
        });
        return Optional.of(() -> city.members.forEach(member -> member.database.replay.slow = false));
    }

    /**
     * The primary's city loses power, and returns on snapshots from before its last report.
     * Restoring them takes longer than a permit lasts.
     */
    Optional<Runnable> olderVolume(SimCity city) {
        Optional<EpochRecord> record = estate.witness
                .record()
                .filter(last -> last.city().equals(city.city))
                .filter(last -> !estate.scenario.commits().synchronous()
                        || last.syncStandbys().waits()
                                && last.syncStandbys().members().size()
                                        == last.conditions()
                                                .places()
                                                .orElseThrow()
                                                .cities()
                                                .size());
        Optional<Member> primary = estate.witness.accepting().stream()
                .filter(member -> member.city == city)
                .findFirst();
        // If a second city has lost its data too, nobody knows what was acknowledged, and a human decides.
        boolean othersHaveData = estate.members.stream().allMatch(member -> member.database.log != null);
        if (record.isEmpty() || primary.isEmpty() || !city.powered || !othersHaveData) {
            return Optional.empty();
        }
        Timeline timeline = primary.get().database.log.timeline();
        var snapshot = new Timeline.End(
                timeline,
                (record.get().syncStandbys().waits()
                                        ? record.get().position()
                                        : record.get().floor())
                                .bytes()
                        - world.between(1_000, 2_000));
        if (timeline.number != record.get().timeline() || snapshot.lsn() <= timeline.begunAt) {
            return Optional.empty();
        }
        city.power(false);
        restore(city, snapshot);
        long ready = world.now() + estate.scenario.timing().lease().toNanos();
        return Optional.of(() -> world.after(Math.max(0, ready - world.now()), () -> city.power(true)));
    }

    /** The primary city's database is deleted, and its manifests make an empty one. Later a human installs it as a standby. */
    Optional<Runnable> emptyDatabase(SimCity city) {
        Optional<Member> primary = primaryOf(city)
                .filter(_ -> estate.unsettled().isEmpty() && !city.fence.shown)
                .filter(_ -> estate.witness
                        .record()
                        .filter(last -> last.floor().bytes() > SOON_WRITTEN)
                        .isPresent());
        if (primary.isEmpty()) {
            return Optional.empty();
        }
        var empty = new Timeline.End(primary.get().database.log.timeline().ofAnotherSystem(), 1);
        wipe(city);
        primary.get().database.log = empty;
        primary.get().database.primaryData = true;
        return Optional.of(() -> installAsStandby(city));
    }

    /** Whether a city has an empty database that this backup of the quorum would let pass. The manual states that limit. */
    boolean emptyDatabaseCounts(Backups.Backup backup) {
        boolean empty = estate.members.stream()
                .map(member -> member.database.log)
                .anyMatch(log -> log != null && !log.timeline().system.equals(Member.SYSTEM));
        return empty
                && Optional.ofNullable(backup.pairs().get(Replica.KEY.epochKey()))
                        .flatMap(pair -> Replica.epochOf(pair.value()))
                        .filter(record -> record.floor().bytes() <= SOON_WRITTEN)
                        .isPresent();
    }

    private void installAsStandby(SimCity city) {
        Optional<Member> primary = estate.witness.accepting().stream()
                .filter(member -> member.city != city)
                .findFirst();
        if (primary.isEmpty()) {
            world.after(World.S, () -> installAsStandby(city));
            return;
        }
        wipe(city);
        city.kube.initialized = false;
        city.kube.config = city.kube.config.following(primary.get().city.index);
    }

    private void wipe(SimCity city) {
        city.members.forEach(estate.copies::account);
        city.members.forEach(Member::wipe);
    }

    /** As patronictl switchover does, or CloudNativePG when a Node is cordoned. */
    Optional<Runnable> localSwitchover(SimCity city) {
        if (city.cloudNativePg.isPresent()) {
            return city.cloudNativePg.get().cordon(false);
        }
        return primaryOf(city)
                .flatMap(primary -> city.members.stream()
                        .filter(other ->
                                other != primary && estate.replication.receives(other.database, primary.database))
                        .findFirst()
                        .map(candidate -> {
                            city.kube.candidate = candidate.name;
                            return handOver(primary, Breakage.NOTHING);
                        }));
    }

    /** As a drain does. */
    Optional<Runnable> podDeleted(SimCity city) {
        if (city.cloudNativePg.isPresent()) {
            return city.cloudNativePg.get().cordon(true);
        }
        return primaryOf(city).map(primary -> handOver(primary, primary::replace));
    }

    private static Runnable handOver(Member primary, Runnable then) {
        primary.patroni.afterHandOver = Optional.of(then);
        primary.database.stopCleanly();
        return Breakage.NOTHING;
    }

    private Optional<Member> primaryOf(SimCity city) {
        return estate.witness.accepting().stream()
                .filter(member -> member.city == city && member.answering() && !member.vanished())
                .filter(member -> member.database.state == Postgres.State.PRIMARY && !city.kube.config.standby())
                .findFirst();
    }

    static void restore(SimCity city, Timeline.End snapshot) {
        for (Member member : city.members) {
            if (member.database.log != null && snapshot.prefixOf(member.database.log)) {
                member.database.log = snapshot;
                member.database.sent = snapshot;
            }
        }
    }
}
