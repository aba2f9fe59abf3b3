package dev.siaga.simulation;

import dev.siaga.adapter.agent.RewindStatus;
import dev.siaga.simulation.Postgres.Source;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** A model of {@code rewind.sh} in one instance of CloudNativePG, with the files that it keeps on the volume. */
final class SimRewind {
    private static final long PATIENCE = 30 * World.S;

    private final Member member;
    private boolean wanted;
    private boolean begun;
    private Optional<String> failed = Optional.empty();

    /** The rest is known to one run of the launcher. */
    private Process launcher;

    private long followedAt;
    private boolean canKeep;
    private Optional<String> waits = Optional.empty();
    private String allowed = "";

    SimRewind(Member member) {
        this.member = member;
    }

    private World world() {
        return member.estate.world;
    }

    boolean pending() {
        return wanted;
    }

    /** The rewind is over, or the volume is gone. */
    void finish() {
        wanted = false;
        begun = false;
        failed = Optional.empty();
        waits = Optional.empty();
    }

    void begin(long timeline) throws IOException {
        Postgres database = member.database;
        if (wanted) {
            return;
        }
        if (database.state != Postgres.State.RECOVERY
                || database.frozen
                || database.log.timeline().number != timeline) {
            throw new IOException("it is no standby on that timeline");
        }
        world().trace(() -> member.name + " is stopped for a rewind");
        wanted = true;
        member.kill();
    }

    void allow(String id) {
        allowed = id;
    }

    RewindStatus status() {
        return new RewindStatus(
                failed,
                waits.map(id -> Map.of("siaga.dev/rewind-waits", "{\"id\": \"%s\"}".formatted(id)))
                        .orElse(Map.of()));
    }

    /** One round of the launcher's loop. Answers whether PostgreSQL starts. */
    boolean letsStart() {
        if (!wanted) {
            return true;
        }
        if (launcher != member.process) {
            launcher = member.process;
            followedAt = world().now();
            canKeep = member.estate.scenario.discarding().guards() && world().chance(0.7);
            waits = Optional.empty();
        }
        if (begun) {
            failed = failed.or(() -> Optional.of("its rewind was interrupted"));
            return false;
        }
        Source source = member.database.source;
        boolean starts;
        if (source.equals(Postgres.NOWHERE)) {
            waits = Optional.empty();
            starts = world().now() - followedAt >= PATIENCE;
        } else {
            followedAt = world().now();
            starts = failed.isEmpty()
                    && member.estate
                            .replication
                            .sender(member, source)
                            .filter(sender -> isAhead(sender) && kept() && rewound(sender))
                            .isPresent();
        }
        if (starts) {
            finish();
        }
        return starts;
    }

    private boolean isAhead(Postgres sender) {
        Timeline own = member.database.log.timeline();
        return sender.log.timeline().system.equals(own.system) && sender.log.timeline().number > own.number;
    }

    private boolean kept() {
        if (canKeep) {
            member.estate.copies.account(member);
            return true;
        }
        String id = waits.orElseGet(() -> member.name + "-" + world().now());
        waits = Optional.of(id).filter(_ -> !id.equals(allowed));
        return waits.isEmpty();
    }

    private boolean rewound(Postgres sender) {
        Postgres database = member.database;
        if (world().chance(0.05)) {
            failed = Optional.of("the source has removed the WAL");
            return false;
        }
        world().trace(() -> member.name + " at " + database.log + " is rewound to " + sender.log);
        member.estate.copies.deletes(member);
        begun = true;
        database.log = database.log.commonWith(sender.log);
        database.mixed |= sender.mixed;
        database.fetched = null;
        world().running.sleep(world().between(300 * World.MS, 5 * World.S));
        if (!Replication.sends(sender) || world().chance(0.05)) {
            failed = Optional.of("pg_rewind has failed");
        }
        return failed.isEmpty();
    }
}
