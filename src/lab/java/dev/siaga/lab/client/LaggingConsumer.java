package dev.siaga.lab.client;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;

/**
 * A logical consumer that reads every change and answers every keepalive, but confirms only an old position. When its
 * stream ends, it connects again at once.
 */
public final class LaggingConsumer implements AutoCloseable {
    private static final String SLOT = "lagging";
    private static final String UNDEFINED_OBJECT = "42704";
    private static final LogSequenceNumber OLD = LogSequenceNumber.valueOf(1);

    private final AtomicInteger streams = new AtomicInteger();
    private final AtomicInteger connections = new AtomicInteger();
    private final AtomicInteger changes = new AtomicInteger();
    private final String url;
    private final String user;
    private final String password;
    private final Thread reader = Thread.ofPlatform().daemon().unstarted(this::consume);
    private volatile boolean closed;

    private LaggingConsumer(String url, String user, String password) {
        this.url = url;
        this.user = user;
        this.password = password;
    }

    /** @param database such as {@code 10.0.0.1/orders} */
    public static LaggingConsumer start(String database, String name, String user, String password) {
        var consumer = new LaggingConsumer(
                "jdbc:postgresql://%s?ApplicationName=%s&replication=database&preferQueryMode=simple&assumeMinServerVersion=15&sslmode=disable&connectTimeout=2"
                        .formatted(database, name),
                user,
                password);
        consumer.reader.start();
        return consumer;
    }

    /** How often it has begun to stream. */
    public int streams() {
        return streams.get();
    }

    /** How often it has tried to connect. */
    public int connections() {
        return connections.get();
    }

    /** How many changes it has read. */
    public int changes() {
        return changes.get();
    }

    private void consume() {
        var missing = false;
        while (!closed) {
            connections.incrementAndGet();
            try (var connection = DriverManager.getConnection(url, user, password)) {
                read(connection, missing);
            } catch (SQLException e) {
                // Patroni drops a slot that it doesn't know as soon as nobody reads from it.
                missing = UNDEFINED_OBJECT.equals(e.getSQLState());
            } catch (InterruptedException _) {
                return;
            }
        }
    }

    private void read(Connection connection, boolean createSlot) throws SQLException, InterruptedException {
        var replication = connection.unwrap(PGConnection.class).getReplicationAPI();
        if (createSlot) {
            replication
                    .createReplicationSlot()
                    .logical()
                    .withSlotName(SLOT)
                    .withOutputPlugin("test_decoding")
                    .make();
        }
        var stream = replication
                .replicationStream()
                .logical()
                .withSlotName(SLOT)
                .withStatusInterval(200, TimeUnit.MILLISECONDS)
                .withAutomaticFlush(false)
                .start();
        streams.incrementAndGet();
        stream.setFlushedLSN(OLD);
        while (!closed && !stream.isClosed()) {
            if (stream.readPending() == null) {
                Thread.sleep(2);
            } else {
                changes.incrementAndGet();
            }
        }
    }

    @Override
    public void close() {
        closed = true;
    }
}
