package dev.siaga.lab.estate;

import java.sql.SQLException;
import java.util.List;

/**
 * Some members can't connect for replication, as with a wrong password, while the primary's log goes on. The streams
 * of all others stay open.
 */
final class ShutOut implements AutoCloseable {
    /** Twice the lab's {@code wal_keep_size}, and half of its {@code max_slot_wal_keep_size}. */
    private static final int SEGMENTS = 16;

    /** Who streams from whom. */
    record Feed(DatabaseMember source, DatabaseMember member) {}

    private final RunningEstate running;
    private final DatabaseMember primary;
    private final List<Feed> feeds;

    ShutOut(RunningEstate running, Feed... feeds) {
        this.running = running;
        this.primary = running.estate().awaitPrimary();
        this.feeds = List.of(feeds);
    }

    /** The slots of those members hold all that is written meanwhile. */
    void fallBehind() throws SQLException {
        replicator("NOLOGIN");
        awaitSources();
        for (Feed feed : feeds) {
            Superuser.ask(
                    feed.source(),
                    "SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = '%s'"
                            .formatted(feed.member().pod()));
        }
        for (int i = 0; i < SEGMENTS; i++) {
            Superuser.ask(primary, "SELECT pg_switch_wal() FROM pg_create_restore_point('behind')");
        }
        checkpoints();
    }

    /** Their slots pass a limit, so PostgreSQL removes what they held. */
    void loseLog() throws SQLException {
        atSources("ALTER SYSTEM SET max_slot_wal_keep_size = '16MB'");
        try {
            running.until("the slots to lose their log", FaultScenario.PATIENCE, () -> {
                checkpoints();
                return lost();
            });
        } finally {
            atSources("ALTER SYSTEM RESET max_slot_wal_keep_size");
        }
    }

    private boolean lost() throws SQLException {
        for (Feed feed : feeds) {
            String needed = "SELECT count(*) FROM pg_ls_waldir() WHERE name LIKE '________%s'"
                    .formatted(segment(feed.member().status().position()));
            if (!Superuser.ask(feed.source(), needed).equals("0")) {
                return false;
            }
        }
        return true;
    }

    /** A file's name without its timeline. */
    private static String segment(long position) {
        return "%08X%08X".formatted(position >>> 32, (position & 0xFFFF_FFFFL) >>> 24);
    }

    /** A standby makes its own only at one of the primary's that it has replayed. */
    private void checkpoints() throws SQLException {
        Superuser.run(primary, "postgres", "CHECKPOINT");
        awaitSources();
        atSources("CHECKPOINT");
    }

    private void awaitSources() throws SQLException {
        String replayed = "SELECT NOT pg_is_in_recovery() OR pg_last_wal_replay_lsn() >= '%s'"
                .formatted(Superuser.ask(primary, "SELECT pg_current_wal_flush_lsn()"));
        for (Feed feed : feeds) {
            running.until(
                    feed.source().pod() + " to have it all",
                    FaultScenario.PATIENCE,
                    () -> Superuser.ask(feed.source(), replayed).equals("t"));
        }
    }

    private void atSources(String sql) throws SQLException {
        for (Feed feed : feeds) {
            Superuser.run(feed.source(), "postgres", sql);
            Superuser.ask(feed.source(), "SELECT pg_reload_conf()");
        }
    }

    /** No other city may be there to confirm it. */
    private void replicator(String right) throws SQLException {
        Superuser.run(primary, "postgres", "SET synchronous_commit = local; ALTER ROLE replicator " + right);
    }

    @Override
    public void close() throws SQLException {
        replicator("LOGIN");
    }
}
