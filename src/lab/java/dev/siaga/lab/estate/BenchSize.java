package dev.siaga.lab.estate;

import dev.siaga.lab.Patience;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/** How large the measured databases are. */
enum BenchSize {
    /** 30 MB, with the lab's own settings. */
    SMALL(2, "{}", List.of()),
    /** 1.5 GB. The primary keeps enough WAL for a standby that falls behind while the tables are filled. */
    LARGE(
            100,
            "{\"max_wal_size\": \"1GB\", \"wal_keep_size\": \"512MB\", \"max_slot_wal_keep_size\": \"2GB\"}",
            List.of("fsync = on", "shared_buffers = '256MB'"));

    /** One row on each of 10,000 pages. That leaves 80 MB for the next checkpoint, and as much WAL to replay. */
    private static final String BURST =
            "UPDATE pgbench_accounts SET abalance = abalance + 1 WHERE aid = ANY (ARRAY(SELECT generate_series(1, 10000000, 1000)))";

    private final int scale;
    private final String parameters;
    private final List<String> ofEachMember;

    BenchSize(int scale, String parameters, List<String> ofEachMember) {
        this.scale = scale;
        this.parameters = parameters;
        this.ofEachMember = ofEachMember;
    }

    static BenchSize named(String word) {
        return switch (word) {
            case "", "small" -> SMALL;
            case "large" -> LARGE;
            default -> throw new IllegalArgumentException("SIZE must be small or large, not " + word);
        };
    }

    /** pgbench's scale factor. */
    int scale() {
        return scale;
    }

    /** A change of Patroni's dynamic configuration. */
    String configuration() {
        return "{\"postgresql\": {\"parameters\": %s}}".formatted(parameters);
    }

    /** For the member's next start. Patroni's local file has other values, which win over its dynamic configuration. */
    void configure(DatabaseMember member) throws SQLException {
        for (String setting : ofEachMember) {
            Superuser.run(member, "postgres", "ALTER SYSTEM SET " + setting);
        }
    }

    /** Returns when the standbys have received it. With more lag, neither Patroni nor Siaga might promote any of them. */
    void burst(DatabaseMember primary) throws SQLException {
        if (this == LARGE) {
            Superuser.runLong(primary, BURST);
            String received = "SELECT bool_and(flush_lsn >= '%s') FROM pg_stat_replication"
                    .formatted(Superuser.ask(primary, "SELECT pg_current_wal_lsn()"));
            Patience.until(
                    "the standbys to receive the burst",
                    Duration.ofMinutes(2),
                    () -> "t".equals(Superuser.ask(primary, received)));
        }
    }
}
