package dev.siaga.pooler;

import static dev.siaga.pooler.RealPgBouncer.SOON;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.pgbouncer.AdminConsole;
import dev.siaga.estate.EstateKey;
import dev.siaga.operator.OperatorClock;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Siaga's commands do to the clients of a real PgBouncer. */
class PoolerPodIT {
    /** With the entry {@code *}, a client chooses the name. */
    private static final String ODD_NAME = "Orders \"2\"; SHUTDOWN";

    private static final EstateKey ESTATE = new EstateKey("shop", "orders");
    private static final Duration HELD = Duration.ofMillis(500);

    private static Vertx vertx;
    private static RealPgBouncer pgbouncer;

    private final PoolerPod pod = pod(ESTATE, "admin");

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        vertx = Vertx.vertx();
        pgbouncer = new RealPgBouncer(folder);
    }

    @AfterAll
    static void stop() throws IOException {
        pgbouncer.close();
        vertx.close();
    }

    @AfterEach
    void resume() {
        run(pod, PoolerPod::resume);
    }

    @Test
    void a_pause_holds_back_writers_on_their_connections_and_no_reader() throws Exception {
        try (var orders = pgbouncer.connect("orders");
                var odd = pgbouncer.connectSlowly(ODD_NAME);
                var reports = pgbouncer.connect("reports")) {
            String before = answer(ask(orders, "pg_backend_pid()"));

            run(pod, PoolerPod::pause);
            var held = List.of(ask(orders, "pg_backend_pid()"), ask(odd, "1"));

            assertEquals("1", answer(ask(reports, "1")));
            held.forEach(PoolerPodIT::assertHeld);

            // As after a restart of the operator.
            PoolerPod successor = pod(ESTATE, "admin");
            assertTrue(successor.mayBePaused());
            run(successor, PoolerPod::resume);

            assertNotEquals(before, answer(held.getFirst()));
            assertEquals("1", answer(held.getLast()));
            assertFalse(successor.mayBePaused());
        }
    }

    @Test
    void a_pause_lets_a_short_transaction_end() throws Exception {
        try (var client = pgbouncer.connect("orders")) {
            client.setAutoCommit(false);
            answer(ask(client, "1"));

            pod.pause();
            await().atMost(SOON)
                    .until(() -> console("admin").databases().stream().anyMatch(AdminConsole.Database::paused));
            client.commit();

            await().atMost(SOON).until(pod::idle);
            assertHeld(ask(client, "1"));
            run(pod, PoolerPod::resume);
        }
    }

    @Test
    void a_transaction_that_stays_open_holds_up_neither_the_pause_nor_its_end() throws Exception {
        try (var open = pgbouncer.connect("orders");
                var other = pgbouncer.connect("orders")) {
            open.setAutoCommit(false);
            answer(ask(open, "1"));

            run(pod, PoolerPod::pause);
            var held = ask(other, "1");
            assertHeld(held);
            run(pod, PoolerPod::resume);

            assertEquals("1", answer(held));
            assertEquals("2", answer(ask(open, "2")));
        }
    }

    /** PgBouncer takes it off its list. It then crashes at a {@code RESUME} if a {@code PAUSE} still waits. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void the_pause_of_an_unused_database_of_the_wildcard_ends_too(boolean restarted) throws Exception {
        try (var open = pgbouncer.connect("orders")) {
            open.setAutoCommit(false);
            answer(ask(open, "1"));
            try (var odd = pgbouncer.connect(ODD_NAME)) {
                answer(ask(odd, "1"));
                run(pod, PoolerPod::pause);
            }
            await().atMost(SOON)
                    .until(() -> console("admin").databases().stream()
                            .noneMatch(listed -> listed.name().equals(ODD_NAME)));
            PoolerPod resuming = restarted ? pod(ESTATE, "admin") : pod;

            run(resuming, PoolerPod::resume);

            assertEquals("2", answer(ask(open, "2")));
            var next = new FutureTask<>(() -> {
                try (var odd = pgbouncer.connectSlowly(ODD_NAME)) {
                    return answer(ask(odd, "1"));
                }
            });
            Thread.startVirtualThread(next);
            if (restarted) {
                await().atMost(SOON).until(() -> {
                    run(resuming, resuming.mayBePaused() ? PoolerPod::resume : PoolerPod::poll);
                    return next.isDone();
                });
            }
            assertEquals("1", answer(next));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_drop_ends_the_wait_for_a_server_that_never_answers(boolean frozenAtFirst) throws Exception {
        try (var waiting = pgbouncer.connect("orders");
                var reports = pgbouncer.connect("reports")) {
            var stuck = ask(waiting, "pg_sleep(600)");
            await().atMost(SOON)
                    .until(() -> answer(ask(reports, "count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"))
                            .equals("1"));

            pgbouncer.signal(frozenAtFirst ? "STOP" : "CONT");
            try {
                run(pod, PoolerPod::drop);
            } finally {
                pgbouncer.signal("CONT");
            }
            retryDropWhileDue();

            assertInstanceOf(
                    SQLException.class,
                    assertThrows(ExecutionException.class, () -> answer(stuck)).getCause());
            // PostgreSQL doesn't notice that the client of a sleeping session is gone.
            assertEquals(
                    "t",
                    answer(ask(
                            reports,
                            "pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")));
            try (var again = pgbouncer.connect("orders")) {
                assertEquals("1", answer(ask(again, "1")));
            }
        }
    }

    @Test
    void a_drop_gives_idle_clients_new_servers_without_an_error() throws Exception {
        try (var idle = pgbouncer.connect("orders")) {
            String before = answer(ask(idle, "pg_backend_pid()"));

            run(pod, PoolerPod::drop);
            retryDropWhileDue();

            assertNotEquals(before, answer(ask(idle, "pg_backend_pid()")));
        }
    }

    @Test
    void a_reconnect_waits_until_no_login_is_under_way() throws Exception {
        try (var client = pgbouncer.connect("orders")) {
            run(pod, PoolerPod::pause);
            run(pod, PoolerPod::resume);
            Future<String> first;
            pgbouncer.signalPostmaster("STOP");
            try {
                first = ask(client, "pg_backend_pid()");
                await().atMost(SOON).until(() -> console("admin").loggingIn().contains("orders"));
                run(pod, PoolerPod::reconnect);
                assertTrue(pod.reconnectDue());
            } finally {
                pgbouncer.signalPostmaster("CONT");
            }
            String before = answer(first);

            run(pod, PoolerPod::reconnect);

            assertFalse(pod.reconnectDue());
            assertNotEquals(before, answer(ask(client, "pg_backend_pid()")));
        }
    }

    @Test
    void a_frozen_pooler_is_reported_and_is_not_paused_afterwards() throws Exception {
        pgbouncer.signal("STOP");
        try {
            run(pod, PoolerPod::pause);
        } finally {
            pgbouncer.signal("CONT");
        }

        assertEquals("the pooler pgbouncer-0: it doesn't answer in time", message(pod));
        assertFalse(pod.answers());
        assertTrue(console("admin").databases().stream().noneMatch(AdminConsole.Database::paused));
    }

    @Test
    void a_wrong_password_and_a_pooler_of_other_databases_are_reported_with_the_remedy() {
        PoolerPod refused = pod(ESTATE, "wrong");
        PoolerPod foreign = pod(new EstateKey("shop", "billing"), "admin");

        run(refused, PoolerPod::poll);
        run(foreign, PoolerPod::poll);

        assertTrue(message(refused).contains("authentication failed\": check credentialsSecret"), message(refused));
        assertTrue(message(foreign).contains("none of its databases has the host billing-rw"), message(foreign));
    }

    @ParameterizedTest
    @CsvSource({
        "scram-sha-256, require, pgbouncer-0 answers",
        "md5, require, pgbouncer-0 answers",
        "md5, disable, pgbouncer-0 answers",
        "trust, disable, pgbouncer-0 answers",
        "plain, require, set auth_type = scram-sha-256",
        "plain, disable, set auth_type = scram-sha-256"
    })
    void every_login_works_that_sends_no_password_in_clear_text(String authType, String tlsMode, String said)
            throws IOException {
        var console = new AdminConsole(vertx, RealPgBouncer.OTHER_ADDRESS, new AdminConsole.Login("siaga", "admin"));
        var other =
                new PoolerPod(ESTATE, "pgbouncer-0", () -> console, OperatorClock.SYSTEM, Thread::startVirtualThread);
        Process process = pgbouncer.other(authType, tlsMode);
        try {
            await().atMost(SOON).untilAsserted(() -> {
                run(other, PoolerPod::poll);
                assertTrue(message(other).contains(said), message(other));
            });
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    @Test
    void polls_share_their_connections() throws IOException {
        run(pod, PoolerPod::poll);
        long before = openFiles();

        for (int poll = 0; poll < 20; poll++) {
            pod.poll();
        }

        await().atMost(SOON).until(() -> pod.idle() && openFiles() < before + 10);
        assertTrue(pod.answers());
    }

    /** As the operator does. On a busy machine any command can take longer than its timeout. */
    private void retryDropWhileDue() {
        await().atMost(SOON).until(() -> {
            if (pod.dropDue()) {
                run(pod, PoolerPod::retryDrop);
            }
            return !pod.dropDue();
        });
    }

    private static long openFiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
            return files.count();
        }
    }

    private static PoolerPod pod(EstateKey estate, String password) {
        return new PoolerPod(
                estate, "pgbouncer-0", () -> console(password), OperatorClock.SYSTEM, Thread::startVirtualThread);
    }

    private static AdminConsole console(String password) {
        return new AdminConsole(vertx, RealPgBouncer.ADDRESS, new AdminConsole.Login("siaga", password));
    }

    private static void run(PoolerPod pod, Consumer<PoolerPod> command) {
        command.accept(pod);
        await().atMost(SOON).until(pod::idle);
    }

    private static String message(PoolerPod pod) {
        return pod.found().orElseThrow().message();
    }

    private static Future<String> ask(Connection client, String what) {
        var query = new FutureTask<>(() -> {
            try (var statement = client.createStatement();
                    var row = statement.executeQuery("SELECT " + what)) {
                row.next();
                return row.getString(1);
            }
        });
        Thread.startVirtualThread(query);
        return query;
    }

    private static String answer(Future<String> query) throws Exception {
        return query.get(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    private static void assertHeld(Future<String> query) {
        assertThrows(TimeoutException.class, () -> query.get(HELD.toMillis(), TimeUnit.MILLISECONDS));
    }
}
