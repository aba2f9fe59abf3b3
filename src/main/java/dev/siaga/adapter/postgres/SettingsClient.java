package dev.siaga.adapter.postgres;

import dev.siaga.adapter.wire.KeptClients;
import dev.siaga.adapter.wire.Reach;
import dev.siaga.rules.failover.model.CommitSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.PgException;
import io.vertx.pgclient.SslMode;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.vertx.sqlclient.Row;
import jakarta.inject.Singleton;
import java.io.Closeable;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/** Does by SQL what Patroni doesn't offer: it reads the settings that are in effect on a primary, and prepares its shutdown. */
@Singleton
public class SettingsClient {
    private static final Logger LOG = Logger.getLogger(SettingsClient.class);
    private static final String QUERY =
            "SELECT pg_catalog.current_setting('synchronous_commit'), pg_catalog.current_setting('synchronous_standby_names')";

    /** Only a logical walsender is connected to a database. Every role may see these columns. */
    private static final String CONSUMERS = """
            FROM pg_catalog.pg_stat_get_wal_senders() w, pg_catalog.pg_stat_get_activity(w.pid) a
            WHERE a.datid IS NOT NULL""";

    private static final String MAY_END = """
            pg_catalog.pg_has_role('pg_signal_backend', 'USAGE')
            AND (pg_catalog.current_setting('is_superuser')::boolean
                 OR NOT EXISTS (SELECT FROM pg_catalog.pg_roles r WHERE r.oid = a.usesysid AND r.rolsuper))""";

    private static final String LASTING_CONSUMERS =
            "SELECT coalesce(a.application_name, '') " + CONSUMERS + " AND NOT (" + MAY_END + ") LIMIT 100";

    /**
     * A consumer may reconnect at once, and PostgreSQL refuses that only when its shutdown has begun. So this runs in the
     * server until the shutdown ends its session.
     */
    private static final String END_CONSUMERS = """
            SET statement_timeout = 0;
            SET client_min_messages = error;
            DO $$ BEGIN
              WHILE pg_catalog.clock_timestamp() < pg_catalog.now() + %d * interval '1 millisecond'
                    AND pg_catalog.pg_has_role('pg_signal_backend', 'USAGE') LOOP
                PERFORM pg_catalog.pg_stat_clear_snapshot();
                PERFORM pg_catalog.pg_terminate_backend(w.pid) %s AND %s;
                PERFORM pg_catalog.pg_sleep(0.001);
              END LOOP;
            END $$""";

    private static final String TOO_SLOW = "PostgreSQL doesn't answer in time";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Only a new session sees what {@code ALTER DATABASE} has set. */
    private static final int SESSION_SECONDS = 60;

    /** Closes a connection to a server that has stopped answering, and one to a former primary. */
    private static final int IDLE_SECONDS = 10;

    /** A role that may log in. */
    public record Login(String user, String password, String database) {
        @Override
        public String toString() {
            return user + "@" + database;
        }
    }

    private record Target(String host, int port, Login login) {}

    private record Session(Pool pool) implements Closeable {
        @Override
        public void close() {
            pool.close();
        }
    }

    private final Vertx vertx;
    private final Reach reach;
    private final KeptClients<Target, Session> sessions = new KeptClients<>();

    public SettingsClient(Vertx vertx, Reach reach) {
        this.vertx = vertx;
        this.reach = reach;
    }

    /**
     * Blocks for three seconds at most. A failure repeats nothing that the peer said but its SQLSTATE.
     *
     * @param host the IP address of a member's Pod
     */
    public CommitSettings read(String host, int port, Login login) {
        if (reach.forbids(InetAddress.ofLiteral(host))) {
            return new CommitSettings.Unknown(closed(host));
        }
        try {
            Row row = sessions.by(new Target(host, port, login), this::open)
                    .pool()
                    .query(QUERY)
                    .execute()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .iterator()
                    .next();
            return new CommitSettings.Read(row.getString(0), row.getString(1));
        } catch (ExecutionException e) {
            return new CommitSettings.Unknown(why(e.getCause(), port));
        } catch (TimeoutException _) {
            return new CommitSettings.Unknown(TOO_SLOW);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return new CommitSettings.Unknown("the operator is shutting down");
        }
    }

    /** Doesn't block. It completes within the timeout, never exceptionally, and with the reason if there was no checkpoint. */
    public CompletableFuture<Optional<String>> checkpoint(String host, int port, Login login, Duration timeout) {
        if (reach.forbids(InetAddress.ofLiteral(host))) {
            return CompletableFuture.completedFuture(Optional.of(closed(host)));
        }
        // The pool closes a session that is silent for as long as a checkpoint can take.
        PgConnectOptions server =
                options(new Target(host, port, login)).setIdleTimeout(Math.toIntExact(timeout.toSeconds()));
        return PgConnection.connect(vertx, server)
                .compose(session -> session.query("CHECKPOINT").execute().onComplete(_ -> session.close()))
                .map(_ -> Optional.<String>empty())
                .otherwise(failure -> Optional.of(
                        failure instanceof PgException refused && INSUFFICIENT_PRIVILEGE.equals(refused.getSqlState())
                                ? "its role may not do that: run GRANT pg_checkpoint TO the role of postgresSecret"
                                : why(failure, port)))
                .toCompletionStage()
                .toCompletableFuture()
                .completeOnTimeout(Optional.of(TOO_SLOW), timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** The application names of the logical consumers that this login may not end. Blocks for three seconds at most; empty without an answer. */
    public Optional<Set<String>> lastingConsumers(String host, int port, Login login) {
        if (reach.forbids(InetAddress.ofLiteral(host))) {
            return Optional.empty();
        }
        return within(
                sessions.by(new Target(host, port, login), this::open)
                        .pool()
                        .query(LASTING_CONSUMERS)
                        .collecting(Collectors.mapping(row -> row.getString(0), Collectors.toSet()))
                        .execute()
                        .map(names -> Optional.of(names.value()))
                        .otherwise(Optional.empty()),
                Optional.empty());
    }

    /**
     * Ends each logical walsender that this login may end, again and again, until the server shuts down or the time is
     * over. Blocks until that has begun, for three seconds at most. Answers why it hasn't.
     */
    public Optional<String> endConsumers(String host, int port, Login login, Duration time) {
        if (reach.forbids(InetAddress.ofLiteral(host))) {
            return Optional.of(closed(host));
        }
        PgConnectOptions server = options(new Target(host, port, login))
                .setIdleTimeout(Math.toIntExact(time.plus(TIMEOUT).toSeconds()));
        String loop = END_CONSUMERS.formatted(time.toMillis(), CONSUMERS, MAY_END);
        return within(
                PgConnection.connect(vertx, server)
                        .map(session -> {
                            session.exceptionHandler(
                                    ended -> LOG.debugf("the session that ends logical consumers is over: %s", ended));
                            session.query(loop).execute().onComplete(_ -> session.close());
                            return Optional.<String>empty();
                        })
                        .otherwise(failure -> Optional.of(why(failure, port))),
                Optional.of(TOO_SLOW));
    }

    private static <T> T within(Future<T> answer, T otherwise) {
        return answer.toCompletionStage()
                .toCompletableFuture()
                .completeOnTimeout(otherwise, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private static String closed(String host) {
        return "the primary is at %s, which siaga.reach.forbidden closes: open that network".formatted(host);
    }

    private static String why(Throwable failure, int port) {
        return failure instanceof PgException refused
                ? "PostgreSQL refuses Siaga (SQLSTATE %.5s): check the role, its password, dbname and pg_hba.conf"
                        .formatted(refused.getSqlState())
                : "no session with PostgreSQL can be opened: let the operator's Pods reach port " + port;
    }

    /** Like libpq's default, it encrypts if the server can, and doesn't verify the certificate. */
    private static PgConnectOptions options(Target target) {
        return new PgConnectOptions()
                .setHost(target.host())
                .setPort(target.port())
                .setUser(target.login().user())
                .setPassword(target.login().password())
                .setDatabase(target.login().database())
                .addProperty("application_name", "siaga")
                .setSslMode(SslMode.PREFER)
                .setTrustAll(true)
                .setHostnameVerificationAlgorithm("")
                .setConnectTimeout(Math.toIntExact(TIMEOUT.toMillis()))
                .setIdleTimeout(IDLE_SECONDS);
    }

    private Session open(Target target) {
        PoolOptions one = new PoolOptions()
                .setMaxSize(1)
                .setMaxWaitQueueSize(1)
                .setMaxLifetime(SESSION_SECONDS)
                .setMaxLifetimeUnit(TimeUnit.SECONDS);
        return new Session(PgBuilder.pool()
                .connectingTo(options(target))
                .with(one)
                .using(vertx)
                .build());
    }
}
