package dev.siaga.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.agent.AgentStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What the agent asks of PostgreSQL, and does there, as its superuser. No text of a caller becomes SQL. */
final class LocalDatabase {
    /** Shorter than the operator waits, so that it can tell a frozen PostgreSQL from a silent agent. */
    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Only a logical walsender is connected to a database. A consumer may reconnect at once, and PostgreSQL refuses that
     * only when its shutdown has begun. So this runs until the shutdown ends its session.
     */
    private static final String END_CONSUMERS = """
            SET client_min_messages = error;
            DO $$ BEGIN
              WHILE clock_timestamp() < now() + interval '%d seconds' LOOP
                PERFORM pg_stat_clear_snapshot();
                PERFORM pg_terminate_backend(w.pid) FROM pg_stat_get_wal_senders() w, pg_stat_get_activity(w.pid) a
                  WHERE a.datid IS NOT NULL;
                PERFORM pg_sleep(0.001);
              END LOOP;
            END $$""".formatted(AgentStatus.ENDS_CONSUMERS_FOR.toSeconds());

    /** Unlike a cancel, this tells no client that its commit has succeeded. */
    private static final String FREE_CONNECTIONS = """
            WITH clients AS (SELECT pid, wait_event FROM pg_stat_activity WHERE backend_type = 'client backend')
            SELECT count(pg_terminate_backend(pid)) FROM clients WHERE wait_event = 'SyncRep'
              AND (SELECT count(*) FROM clients) + 3 >= current_setting('max_connections')::int
                - (SELECT sum(setting::int) FROM pg_settings WHERE name LIKE '%reserved_connections')""";

    /** A shutdown waits until each segment is archived, but soon gives up on an archive that fails. */
    private static final String ARCHIVER_BEHIND = """
            SELECT current_setting('archive_mode') <> 'off'
              AND coalesce(last_failed_time, '-infinity') <= coalesce(last_archived_time, '-infinity')
              AND EXISTS (SELECT FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready')
            FROM pg_stat_archiver""";

    /** Half of the time that the operator waits. The rest is for the checkpoint. */
    private static final Duration FOR_ARCHIVER = Duration.ofSeconds(30);

    private static final Duration ARCHIVER_POLL = Duration.ofMillis(200);

    private final Path socket;
    private final StallWatch stalls;
    private final SharedQuery<ObjectNode> queries;
    private final ChangeLog log = new ChangeLog();
    private volatile Optional<ObjectNode> lastAnswer = Optional.empty();

    LocalDatabase(Path socket) {
        this.socket = socket;
        this.stalls = new StallWatch(socket);
        var query = new DatabaseQuery(socket);
        this.queries = new SharedQuery<>(query::ask, query::disconnect);
        Thread.ofPlatform().daemon().name("query").start(queries::work);
    }

    /** Writes what {@code DatabaseStatus} reads. */
    ObjectNode status() throws IOException, InterruptedException {
        Future<ObjectNode> answer = queries.ask();
        try {
            ObjectNode status = answer.get(QUERY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            log.say("PostgreSQL answers.");
            lastAnswer = Optional.of(status);
            stalls.watch(!status.hasNonNull("standby"));
            return withStall(status);
        } catch (ExecutionException e) {
            throw failure("PostgreSQL can't be queried: "
                    + Objects.toString(e.getCause().getMessage(), "it has closed the session"));
        } catch (TimeoutException | CancellationException _) {
            answer.cancel(true);
            throw failure("PostgreSQL doesn't answer in time");
        }
    }

    /** The same. But a stalled volume can hold the query up, and then the last answer comes with the stall. */
    ObjectNode statusOrStall() throws IOException, InterruptedException {
        try {
            return status();
        } catch (IOException e) {
            ObjectNode stalled = lastAnswer
                    .map(this::withStall)
                    .filter(last -> last.has("stall"))
                    .orElseThrow(() -> e);
            stalls.watch(true);
            return stalled;
        }
    }

    private ObjectNode withStall(ObjectNode status) {
        return stalls.stall()
                .map(stall -> status.deepCopy().<ObjectNode>set("stall", stall))
                .orElse(status);
    }

    private IOException failure(String why) {
        log.say(why + ".");
        return new IOException(why);
    }

    /** Does the work of a shutdown while clients can still commit: it lets the archiver catch up, and runs a checkpoint. */
    void checkpoint() throws IOException, InterruptedException {
        try (var session = new LocalSession(socket, false)) {
            long began = System.nanoTime();
            while (session.ask(ARCHIVER_BEHIND).contains("t") && System.nanoTime() - began < FOR_ARCHIVER.toNanos()) {
                Thread.sleep(ARCHIVER_POLL);
            }
            session.ask("CHECKPOINT");
        }
    }

    void freeConnections() throws IOException {
        try (var session = new LocalSession(socket, false)) {
            session.ask(FREE_CONNECTIONS);
        }
    }

    /** Returns when it has begun. */
    void endConsumers() throws IOException {
        var session = new LocalSession(socket, false);
        Thread.ofVirtual().start(() -> {
            try (session) {
                session.ask(END_CONSUMERS);
            } catch (IOException _) {
                // The shutdown has ended the session.
            }
        });
    }

    /** An idle session would hold a smart shutdown up. */
    void disconnect() {
        queries.disconnect();
        stalls.watch(false);
    }
}
