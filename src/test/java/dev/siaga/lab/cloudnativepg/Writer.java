package dev.siaga.lab.cloudnativepg;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;

/** Commits to one instance ten times a second. It keeps its session, because a shutdown may refuse only new ones. */
final class Writer implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final String url;
    private final Thread thread;
    private volatile boolean closed;
    private volatile Instant lastCommit = Instant.EPOCH;

    Writer(String address) {
        url = "jdbc:postgresql://%s/app?user=app&sslmode=disable&connectTimeout=1&socketTimeout=5".formatted(address);
        thread = Thread.ofVirtual().unstarted(this::run);
        thread.start();
    }

    Instant lastCommit() {
        return lastCommit;
    }

    private void run() {
        while (!closed) {
            try (var session = DriverManager.getConnection(url)) {
                write(session);
            } catch (SQLException _) {
                LockSupport.parkNanos(PAUSE.toNanos()); // A standby and a stopped instance refuse.
            }
        }
    }

    private void write(Connection session) throws SQLException {
        try (var statement = session.createStatement()) {
            while (!closed) {
                statement.execute("INSERT INTO writes DEFAULT VALUES");
                lastCommit = Instant.now();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
