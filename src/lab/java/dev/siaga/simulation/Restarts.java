package dev.siaga.simulation;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Permit;
import java.util.Optional;

/** How a city's databases start again and show less WAL than they had. */
final class Restarts {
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
     * The primary's city of a synchronous estate loses power, and returns on snapshots from before its last report.
     * Restoring them takes longer than a permit lasts.
     */
    Optional<Runnable> olderVolume(SimCity city) {
        Optional<EpochRecord> record = estate.witness
                .record()
                .filter(last ->
                        last.city().equals(city.city) && last.syncStandbys().waits())
                .filter(last -> last.syncStandbys().members().size() == estate.cities.size());
        Optional<Member> primary = estate.witness.accepting().stream()
                .filter(member -> member.city == city)
                .findFirst();
        // If a second city has lost its data too, nobody knows what was acknowledged, and a human decides.
        boolean othersHaveData = estate.members.stream().allMatch(member -> member.database.log != null);
        if (record.isEmpty() || primary.isEmpty() || !city.powered || !othersHaveData) {
            return Optional.empty();
        }
        Timeline timeline = primary.get().database.log.timeline();
        var snapshot = new Timeline.End(timeline, record.get().position().bytes() - world.between(1_000, 2_000));
        if (timeline.number != record.get().timeline() || snapshot.lsn() <= timeline.begunAt) {
            return Optional.empty();
        }
        city.power(false);
        restore(city, snapshot);
        long ready = world.now() + estate.scenario.timing().lease().toNanos();
        return Optional.of(() -> world.after(Math.max(0, ready - world.now()), () -> city.power(true)));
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
