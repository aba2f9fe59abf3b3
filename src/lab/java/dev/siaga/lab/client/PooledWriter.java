package dev.siaga.lab.client;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * A {@link Writer} as an application has it: a few threads share a HikariCP pool. The settings are those of
 * docs/applications.md.
 */
public final class PooledWriter {
    private static final int THREADS = 3;
    private static final String PARAMETERS =
            "sslmode=disable&targetServerType=primary&connectTimeout=1&socketTimeout=3&tcpKeepAlive=true";

    private final Writer writer;
    private final AtomicLong lastId;

    public PooledWriter(Writer writer) {
        // Call this before other threads start: two that initialise the logging at once can deadlock.
        Logger.getLogger("org.postgresql").setLevel(Level.OFF);
        this.writer = writer;
        this.lastId = new AtomicLong(writer.firstId());
    }

    /** Writes until the process is killed. */
    public void run(Route route) throws IOException {
        var fast = new HikariConfig();
        fast.setConnectionTimeout(2_000);
        fast.setValidationTimeout(1_000);
        run(route, fast, PARAMETERS);
    }

    /** The same through PgBouncer, with the default timeouts. */
    public void runThroughPooler(Route route) throws IOException {
        run(route, new HikariConfig(), "prepareThreshold=0");
    }

    private void run(Route route, HikariConfig config, String parameters) throws IOException {
        try (var log = AttemptLog.append(writer.journal());
                var pool = pool(route, config, parameters);
                var threads = Executors.newFixedThreadPool(THREADS)) {
            var period = THREADS * 1_000_000_000L / writer.rowsPerSecond();
            for (var thread = 0; thread < THREADS; thread++) {
                var first = System.nanoTime() + thread * period / THREADS;
                threads.execute(() -> {
                    for (var next = first; ; next = Math.max(next + period, System.nanoTime())) {
                        LockSupport.parkNanos(next - System.nanoTime());
                        log.add(write(pool));
                    }
                });
            }
        }
    }

    private static HikariDataSource pool(Route route, HikariConfig config, String parameters) {
        config.setDataSource(new PGSimpleDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                var address = route.address().orElseThrow(() -> new SQLException("nobody is primary", "08001"));
                return DriverManager.getConnection(
                        "jdbc:postgresql://" + address + "/orders?" + parameters, "app", "app");
            }
        });
        config.setMaximumPoolSize(THREADS);
        config.setInitializationFailTimeout(-1);
        return new HikariDataSource(config);
    }

    private Attempt write(DataSource pool) {
        var id = lastId.incrementAndGet();
        var sent = MachineClock.micros();
        try (var connection = pool.getConnection();
                var insert = connection.prepareStatement(Writer.INSERT)) {
            sent = MachineClock.micros();
            insert.setString(1, target());
            insert.setLong(2, id);
            try (var row = insert.executeQuery()) {
                row.next();
                // PostgreSQL warns when it has stopped waiting for the synchronous standby.
                var outcome = insert.getWarnings() == null ? Outcome.ACCEPTED : Outcome.UNKNOWN;
                return attempt(id, sent, outcome, row.getString(1), "");
            }
        } catch (SQLException e) {
            return attempt(id, sent, Outcome.UNKNOWN, "", e.getSQLState() + " " + e.getMessage());
        }
    }

    private Attempt attempt(long id, long sent, Outcome outcome, String by, String detail) {
        return new Attempt(writer.city(), target(), id, sent, MachineClock.micros(), outcome, by, detail);
    }

    private String target() {
        return "orders-rw." + writer.city();
    }
}
