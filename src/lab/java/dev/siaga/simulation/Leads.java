package dev.siaga.simulation;

import dev.siaga.simulation.Postgres.State;
import java.util.Optional;

/** How a city comes to be led by a member that can't be promoted as one expects. */
final class Leads {
    private final SimEstate estate;
    private final World world;

    Leads(SimEstate estate) {
        this.estate = estate;
        this.world = estate.world;
    }

    /** Another member of a standby city was away for a while, and leads since the one that did was away: it has less, and can't catch up yet. */
    Optional<Runnable> stale(SimCity city) {
        SimKube.Lock lock = city.kube.lock();
        Optional<Member> leader = city.named(lock.leader()).filter(m -> m.database.state == State.RECOVERY);
        Optional<Member> next = city.members.stream()
                .filter(m -> !m.name.equals(lock.leader()) && m.answering() && m.database.state == State.RECOVERY)
                .findFirst();
        // Once nothing more is written, operators have looked, and go by what they saw.
        boolean follows = estate.witness.accepting().stream().anyMatch(m -> m.city != city);
        if (leader.isEmpty()
                || next.isEmpty()
                || !follows
                || !city.kube.config.standby()
                || estate.starved[city.index]
                || city.kube.write(
                                new SimKube.Lock(
                                        next.get().name, next.get().process.now(), 0),
                                lock.version())
                        != SimKube.Written.DONE) {
            return Optional.empty();
        }
        Timeline.End had = leader.get().database.log;
        Postgres stale = next.get().database;
        stale.log =
                new Timeline.End(had.timeline(), Math.max(had.lsn() - world.between(1, 500), had.timeline().begunAt));
        stale.sent = stale.log;
        estate.starved[city.index] = true;
        return Optional.of(() -> estate.starved[city.index] = false);
    }

    /** A long read query on every standby of a city; and in every second case its Patroni hands the lead to one of them. */
    Runnable heldBack(SimCity city) {
        city.members.forEach(m -> m.database.heldBack = true);
        if (world.chance(0.5) && !estate.cloudNativePg()) {
            city.kube.write(
                    new SimKube.Lock("", World.BEGAN, 0), city.kube.lock().version());
            city.members.stream().filter(m -> m.database.state == State.PRIMARY).forEach(m -> m.database.stopCleanly());
        }
        return () -> city.members.forEach(m -> m.database.heldBack = false);
    }
}
