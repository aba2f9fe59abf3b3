package dev.siaga.pooler;

import dev.siaga.adapter.pgbouncer.AdminConsole;
import dev.siaga.estate.Entrances;
import dev.siaga.estate.EstateKey;
import dev.siaga.operator.NamedSecrets;
import dev.siaga.operator.OperatorClock;
import dev.siaga.rules.failover.switchover.PoolerPause;
import dev.siaga.rules.watch.Finding;
import dev.siaga.rules.watch.Reason;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * One Pod of PgBouncer. Its commands run one after the other, and no caller waits for them. They concern only the
 * databases that lead to {@code <policy>-rw}, so reads through {@code <policy>-ro} go on.
 */
final class PoolerPod {
    private static final Logger LOG = Logger.getLogger(PoolerPod.class);

    /** How long a transaction on an old primary may go on before its clients are disconnected. */
    private static final Duration KILL_AFTER = Duration.ofSeconds(1);

    /** About as long as Linux waits for a server that is gone. Later, a drop would only disturb clients of the new primary. */
    private static final Duration RETRY_DROP_FOR = Duration.ofMinutes(15);

    interface Connector {
        AdminConsole console() throws IOException;
    }

    private interface Command {
        void run(AdminConsole console, List<AdminConsole.Database> databases) throws IOException;
    }

    private final EstateKey estate;
    private final String name;
    private final Connector connector;
    private final OperatorClock clock;
    private final Executor threads;

    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    /** Dropped after a failure, so that a changed Secret is read. */
    private volatile Optional<AdminConsole> kept = Optional.empty();

    /** True at first: another replica may have paused it. */
    private volatile boolean mayBePaused = true;

    private volatile List<String> listed = List.of();
    private volatile List<String> paused = List.of();
    private volatile boolean reconnectDue;
    private volatile Instant dropDueUntil = Instant.EPOCH;
    private volatile Optional<Finding> found = Optional.empty();

    PoolerPod(EstateKey estate, String name, Connector connector, OperatorClock clock, Executor threads) {
        this.estate = estate;
        this.name = name;
        this.connector = connector;
        this.clock = clock;
        this.threads = threads;
    }

    /** What its last command has found. */
    Optional<Finding> found() {
        return found;
    }

    boolean answers() {
        return found.filter(finding -> !finding.bad()).isPresent();
    }

    boolean idle() {
        return last.isDone();
    }

    boolean mayBePaused() {
        return mayBePaused;
    }

    void poll() {
        submit((_, _) -> {});
    }

    void pause() {
        submit((console, databases) -> {
            mayBePaused = true;
            reconnectDue = false;
            paused = names(databases);
            if (!console.pause(names(databases), PoolerPause.TRANSACTIONS)) {
                LOG.warnf(
                        "estate=%s the switchover goes on, although a transaction or a session of the pooler %s hasn't ended",
                        estate, name);
            }
        });
    }

    void resume() {
        submit((console, databases) -> {
            // PgBouncer stops listing an unused database of the entry *, but keeps it paused.
            List<String> due = Stream.concat(
                            paused.stream().filter(Predicate.not(names(databases)::contains)),
                            databases.stream()
                                    .filter(AdminConsole.Database::paused)
                                    .map(AdminConsole.Database::name))
                    .toList();
            paused = List.of();
            console.resume(due);
            mayBePaused = false;
        });
    }

    boolean reconnectDue() {
        return reconnectDue;
    }

    /** It stays due while PgBouncer logs in to PostgreSQL, because it would then make transactions fail. */
    void reconnect() {
        reconnectDue = true;
        if (idle()) {
            submit((console, databases) -> {
                if (Collections.disjoint(names(databases), console.loggingIn())) {
                    reconnectDue = false;
                    console.reconnect(names(databases));
                }
            });
        }
    }

    /** A client whose primary has lost power would wait for a TCP timeout, and only {@code KILL} ends that wait. */
    void drop() {
        dropDueUntil = clock.now().plus(RETRY_DROP_FOR);
        retryDrop();
    }

    /** It stays due until the pooler has answered all its commands. */
    boolean dropDue() {
        return clock.now().isBefore(dropDueUntil);
    }

    void retryDrop() {
        Instant due = dropDueUntil;
        submit((console, databases) -> {
            console.reconnect(names(databases));
            clock.sleep(KILL_AFTER);
            List<String> stuck = names(databases).stream()
                    .filter(console.stillConnected()::contains)
                    .toList();
            if (!stuck.isEmpty()) {
                LOG.infof("estate=%s the pooler %s disconnects the clients of the old primary", estate, name);
                mayBePaused = true;
                console.kill(stuck);
                console.resume(stuck);
            }
            if (dropDueUntil.equals(due)) {
                dropDueUntil = Instant.EPOCH;
            }
        });
    }

    private void submit(Command command) {
        last = last.whenCompleteAsync((_, _) -> found = Optional.of(run(command)), threads);
    }

    private Finding run(Command command) {
        try {
            AdminConsole console = kept.isPresent() ? kept.get() : connector.console();
            kept = Optional.empty();
            List<AdminConsole.Database> all = console.databases();
            List<AdminConsole.Database> writing =
                    all.stream().filter(this::leadsToPrimary).toList();
            // One that is paused when it appears was left by a replica that has died during a pause.
            if (writing.stream().anyMatch(database -> database.paused() && !listed.contains(database.name()))) {
                mayBePaused = true;
            }
            listed = names(writing);
            command.run(console, writing);
            kept = Optional.of(console);
            return writing.isEmpty()
                            && all.stream()
                                    .anyMatch(database -> !database.host().isEmpty())
                    ? fault("none of its databases has the host %s: change its configuration".formatted(service()))
                    : new Finding(Reason.AVAILABLE, name + " answers");
        } catch (IOException | NamedSecrets.Unreadable e) {
            return fault(e.getMessage());
        } catch (RuntimeException e) {
            LOG.debugf(e, "estate=%s pooler=%s", estate, name);
            return fault("its answer isn't that of PgBouncer's admin console");
        }
    }

    private Finding fault(String why) {
        var fault = new Finding(Reason.NOT_AVAILABLE, "the pooler %s: %s".formatted(name, why));
        if (!found.equals(Optional.of(fault))) {
            LOG.warnf("estate=%s %s", estate, fault.message());
        }
        return fault;
    }

    /** By the Service's short name, or by a longer one with its namespace. */
    private boolean leadsToPrimary(AdminConsole.Database database) {
        String host = database.host().toLowerCase(Locale.ROOT);
        return host.equals(service()) || (host + ".").startsWith("%s.%s.".formatted(service(), estate.namespace()));
    }

    private String service() {
        return Entrances.name(estate, Entrances.WRITERS);
    }

    private static List<String> names(List<AdminConsole.Database> databases) {
        return databases.stream().map(AdminConsole.Database::name).toList();
    }
}
