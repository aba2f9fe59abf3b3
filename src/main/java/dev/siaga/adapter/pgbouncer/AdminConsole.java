package dev.siaga.adapter.pgbouncer;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The admin console of one PgBouncer. It keeps its connections, because a login with SCRAM takes long on a busy machine.
 * No two commands share one at a time, because {@code PAUSE} blocks it.
 */
public final class AdminConsole {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    public record Login(String user, String password) {
        @Override
        public String toString() {
            return user;
        }
    }

    /** @param host empty for a database on a Unix socket, such as the console itself */
    public record Database(String name, String host, boolean paused) {}

    private final Vertx vertx;
    private final InetSocketAddress address;
    private final Login login;
    private final Deque<ConsoleConnection> idle = new ConcurrentLinkedDeque<>();

    public AdminConsole(Vertx vertx, InetSocketAddress address, Login login) {
        this.vertx = vertx;
        this.address = address;
        this.login = login;
    }

    /** A database that only the entry {@code *} names is listed only while it has a connection. */
    public List<Database> databases() throws IOException {
        Set<String> missing = databasesIn("SHOW POOLS", pool -> isSet(pool, "cl_active") || isSet(pool, "cl_waiting"));
        List<Database> listed = listed();
        listed.forEach(database -> missing.remove(database.name()));
        if (missing.isEmpty()) {
            return listed;
        }
        // PgBouncer takes such a database off its list during a slow login, although the client stays. ENABLE lists it
        // again, and changes nothing else: a disabled database lets no client in.
        answer(sendForEach("ENABLE", missing, TIMEOUT));
        return listed();
    }

    private List<Database> listed() throws IOException {
        return rows("SHOW DATABASES").stream()
                .map(row -> new Database(row.get("name"), row.get("host"), isSet(row, "paused")))
                .toList();
    }

    /** Answers whether their transactions have ended in time. New ones wait for {@link #resume} in either case. */
    public boolean pause(Collection<String> databases, Duration transactions) throws IOException {
        try {
            await(sendForEach("PAUSE", databases, transactions));
            return true;
        } catch (TimeoutException _) {
            return false;
        }
    }

    public void resume(Collection<String> databases) throws IOException {
        answer(sendForEach("RESUME", databases, TIMEOUT));
    }

    /**
     * Closes each connection to PostgreSQL as soon as no client uses it. PgBouncer counts a login that this interrupts
     * as failed, and then refuses new transactions until the next login has succeeded.
     */
    public void reconnect(Collection<String> databases) throws IOException {
        answer(sendForEach("RECONNECT", databases, TIMEOUT));
    }

    /** The databases with a connection to PostgreSQL whose login hasn't ended. */
    public Set<String> loggingIn() throws IOException {
        return databasesIn("SHOW SERVERS", row -> row.get("state").equals("new"));
    }

    /** The databases with a connection that {@link #reconnect} hasn't closed yet. */
    public Set<String> stillConnected() throws IOException {
        return databasesIn("SHOW SERVERS", row -> isSet(row, "close_needed"));
    }

    private Set<String> databasesIn(String command, Predicate<Map<String, String>> wanted) throws IOException {
        return rows(command).stream()
                .filter(wanted)
                .map(row -> row.get("database"))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Closes all their connections, also those of clients, and leaves them paused. */
    public void kill(Collection<String> databases) throws IOException {
        answer(sendForEach("KILL", databases, TIMEOUT));
    }

    private List<Map<String, String>> rows(String command) throws IOException {
        return answer(send(command, TIMEOUT));
    }

    private static boolean isSet(Map<String, String> row, String column) {
        return Integer.parseInt(row.get(column)) != 0;
    }

    private Future<?> sendForEach(String command, Collection<String> databases, Duration timeout) {
        return Future.join(databases.stream()
                .map(name -> send("%s \"%s\"".formatted(command, name.replace("\"", "\"\"")), timeout))
                .toList());
    }

    /**
     * A command that takes too long loses its connection. So a {@code PAUSE} is never sent after the {@code RESUME} that was
     * to end it, and doesn't wait during that {@code RESUME}, which can crash PgBouncer.
     */
    private Future<List<Map<String, String>>> send(String command, Duration timeout) {
        Future<ConsoleConnection> connecting = connection();
        Future<List<Map<String, String>>> answer = connecting
                .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .compose(connection -> connection.query(command).timeout(timeout.toMillis(), TimeUnit.MILLISECONDS));
        return answer.andThen(sent -> connecting.onSuccess(sent.succeeded() ? idle::push : ConsoleConnection::close));
    }

    private Future<ConsoleConnection> connection() {
        return Optional.ofNullable(idle.poll())
                .map(Future::succeededFuture)
                .orElseGet(() -> ConsoleConnection.open(vertx, address, login, TIMEOUT)
                        .onSuccess(opened -> opened.closed().onComplete(_ -> idle.remove(opened))));
    }

    private static <T> T answer(Future<T> sent) throws IOException {
        try {
            return await(sent);
        } catch (TimeoutException e) {
            throw new IOException("it doesn't answer in time", e);
        }
    }

    private static <T> T await(Future<T> sent) throws IOException, TimeoutException {
        try {
            return sent.toCompletionStage().toCompletableFuture().get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException late) {
                throw late;
            }
            throw new IOException(
                    e.getCause() instanceof ConsoleRefusal refusal
                            ? refusal.getMessage()
                            : "no PgBouncer answers at that port",
                    e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the operator is stopping");
        }
    }
}
