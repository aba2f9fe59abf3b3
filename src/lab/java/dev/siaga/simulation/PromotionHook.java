package dev.siaga.simulation;

import dev.siaga.simulation.Postgres.State;
import dev.siaga.simulation.SimKube.Lock;
import java.time.Duration;
import java.time.Instant;

/**
 * The hook of the samples that Patroni runs before a promotion: from then on it reads the lock and the configuration beside Patroni, and ends a
 * database that isn't its city's primary by right. It does so until the lock was renewed by a Patroni that knows of the new primary.
 */
final class PromotionHook {
    private static final long EVERY = 500 * World.MS;

    private final Postgres database;
    private final int postmaster;
    private final Process container;
    private final Duration lasting;
    private Instant renewed;
    private Instant opened;

    private PromotionHook(Postgres database) {
        this.database = database;
        this.postmaster = database.postmasters;
        this.container = database.member.process;
        this.renewed = container.now();
        var timing = database.member.estate.scenario.timing().lock();
        this.lasting = timing.loopWait().plus(timing.retryTimeout());
    }

    static void watch(Postgres database) {
        if (!database.member.estate.mutant.unhooked()) {
            new PromotionHook(database).turn();
        }
    }

    private void turn() {
        database.member.estate.world.after(EVERY, () -> {
            boolean over = !container.alive() || database.postmasters != postmaster || database.state == State.DOWN;
            if (!over && (container.frozen() || !ends())) {
                turn();
            }
        });
    }

    /** True when there is nothing more to watch. */
    private boolean ends() {
        Instant now = container.now();
        SimKube kube = database.member.city.kube;
        if (kube.answersPatroni()) {
            Lock lock = kube.lock();
            boolean ours = lock.leader().equals(database.member.name);
            renewed = ours && lock.renewTime().isAfter(renewed) ? lock.renewTime() : renewed;
            // A primary that runs is Patroni's, which demotes it cleanly.
            if (!ours || kube.config.standby() && database.state != State.PRIMARY) {
                return end();
            }
        }
        if (database.state == State.PRIMARY && opened == null) {
            opened = now;
        }
        if (opened != null && renewed.isAfter(opened)) {
            return true;
        }
        return now.isAfter(renewed.plus(lasting)) && end();
    }

    private boolean end() {
        database.member.estate.world.trace(() -> database.member.name + " is ended by its hook");
        long takes = database.member.estate.stopMargin - 100 * World.MS;
        database.member.estate.world.after(takes, () -> {
            if (database.postmasters == postmaster) {
                database.crash();
                database.member.patroni.wake();
            }
        });
        return true;
    }
}
