package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Lsn;

/** A standby that has started replays the WAL on its own disk first. Only then does it ask for a stream. */
final class WalReplay {
    /** How much WAL a slow replay has before it. */
    private static final long BACKLOG = 5_000;

    private final Postgres database;
    boolean slow;
    private long began;
    private long ends;
    private boolean streamed;

    WalReplay(Postgres database) {
        this.database = database;
    }

    private World world() {
        return database.member.estate.world;
    }

    void started() {
        began = world().now();
        ends = slow ? began + world().between(10 * World.S, 25 * World.S) : began;
        streamed = false;
    }

    void streams() {
        streamed = true;
    }

    boolean underWay() {
        return database.state == Postgres.State.RECOVERY && world().now() < ends;
    }

    Lsn replayed() {
        long end = database.log.lsn();
        long backlog = Math.min(BACKLOG, end - database.log.timeline().begunAt);
        return new Lsn(underWay() ? end - Math.ceilDiv(backlog * (ends - world().now()), ends - began) : end);
    }

    /**
     * As Patroni reports it: the replayed position until a stream was asked for, and then the beginning of that
     * position's segment until WAL arrives.
     */
    Lsn received() {
        boolean asked =
                !underWay() && !streamed || underWay() && database.member.estate.mutant.is(Mutant.REPLAYED_IS_RECEIVED);
        return asked ? Lsn.ZERO : replayed();
    }
}
