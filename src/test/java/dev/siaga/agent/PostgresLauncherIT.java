package dev.siaga.agent;

import static dev.siaga.agent.LaunchedPostgres.SOON;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.LogEnd;
import dev.siaga.agent.Launcher.Watched;
import dev.siaga.rules.words.Longer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The launcher with a real PostgreSQL. No agent runs, so each deadline is the last one of an agent that has died. */
class PostgresLauncherIT {
    /** The default of {@code fence.stopMargin}. */
    private static final Duration STOP_MARGIN = Duration.ofSeconds(2);

    private LaunchedPostgres server;
    private Deadline deadline;

    @BeforeEach
    void initialize(@TempDir Path folder) throws IOException {
        server = new LaunchedPostgres(folder);
        deadline = new Deadline(server.launcher.state());
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void a_primary_does_not_start_without_a_deadline_nor_with_one_of_an_earlier_boot() throws IOException {
        assertEquals(0, server.run("postgres", "--version"));
        assertEquals(1, ended(server.begin("postgres")));
        assertTrue(server.log().contains("this instance may not be primary"), server::log);

        Files.writeString(server.launcher.state().resolve("deadline"), "another-boot unlimited\n");
        assertFalse(deadline.holds());
        assertEquals(1, ended(server.begin("postgres")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing-else", "postmaster-frozen", "standby-signal-written"})
    void no_commit_is_acknowledged_after_the_deadline(String fault) throws Exception {
        deadline.lift();
        Process postmaster = server.start();
        try (Connection session = server.connect()) {
            CompletableFuture<Duration> lastCommit = writeUntilRefused(session);
            List<ProcessHandle> children = postmaster.children().toList();
            switch (fault) {
                case "postmaster-frozen" -> server.run("kill", "-STOP", Long.toString(postmaster.pid()));
                case "standby-signal-written" -> server.run("touch", server.data + "/standby.signal");
                default -> {}
            }
            Duration end = Deadline.now().plusSeconds(1);
            deadline.set(end);
            // The launcher can't keep a deadline before a busy machine has written it.
            Duration known = Longer.of(end, Deadline.now());

            Duration late = lastCommit.get(SOON.toSeconds(), TimeUnit.SECONDS).minus(known);
            System.out.printf(
                    "RESULT name=launcher fault=%s last_commit_after_deadline_ms=%d%n", fault, late.toMillis());
            assertTrue(late.compareTo(STOP_MARGIN) < 0, late::toString);
            assertTrue(Deadline.now().compareTo(end) >= 0, "it was stopped before its deadline");
            ended(postmaster);
            await().atMost(SOON)
                    .until(() -> children.stream()
                            .allMatch(child ->
                                    new PodProcesses().title(child.pid()).isEmpty()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_death_of_the_watcher_or_of_the_postmaster_ends_every_session(boolean watcher) throws Exception {
        deadline.lift();
        Process postmaster = server.start();
        try (Connection session = server.connect()) {
            CompletableFuture<Duration> lastCommit = writeUntilRefused(session);
            (watcher ? server.child("siaga fence") : postmaster.toHandle()).destroyForcibly();
            Duration killed = Deadline.now();

            assertTrue(lastCommit
                            .get(SOON.toSeconds(), TimeUnit.SECONDS)
                            .minus(killed)
                            .compareTo(STOP_MARGIN)
                    < 0);
            ended(postmaster);
        }
    }

    @Test
    void a_standby_needs_no_deadline_but_its_promotion_does() throws Exception {
        Process postmaster = server.startAsStandby();
        assertFalse(server.launcher.wantsDeadline());
        assertEquals(1, promote());
        assertTrue(server.launcher.wantsDeadline());
        assertEquals(Optional.of(new Watched(postmaster.pid(), false, false)), server.launcher.watched());

        deadline.set(Deadline.now().plus(SOON));
        assertEquals(0, promote());
        await().atMost(SOON)
                .until(() -> server.launcher.watched().filter(Watched::primary).isPresent());

        deadline.expire();
        ended(postmaster);
    }

    @Test
    void a_promotion_that_outlasts_the_deadline_is_ended_while_it_is_in_recovery() throws Exception {
        Process postmaster = server.startAsStandby();
        server.run("kill", "-STOP", Long.toString(server.child("startup").pid()));
        deadline.set(Deadline.now().plus(SOON));
        assertEquals(0, server.run("pg_ctl", "-D", server.data.toString(), "-W", "promote"));
        assertEquals(Optional.of(new Watched(postmaster.pid(), false, true)), server.launcher.watched());

        deadline.expire();
        ended(postmaster);

        assertTrue(Files.exists(server.data.resolve("standby.signal")));
    }

    @Test
    void a_promotion_by_sql_is_stopped_too() throws Exception {
        Process postmaster = server.startAsStandby();
        try (Connection session = server.connect();
                Statement sql = session.createStatement()) {
            sql.execute("SELECT pg_promote(false)");
        }

        ended(postmaster);

        await().atMost(SOON).until(() -> server.log().contains("the deadline has passed"));
    }

    @Test
    void the_end_of_a_fenced_primarys_wal_is_reported_before_its_crash_recovery() throws Exception {
        deadline.lift();
        Process postmaster = server.start();
        long end;
        try (Connection session = server.connect();
                Statement sql = session.createStatement()) {
            sql.execute("CREATE TABLE written AS SELECT 1");
            ResultSet row = sql.executeQuery("SELECT pg_current_wal_flush_lsn() - '0/0'");
            row.next();
            end = row.getLong(1);
        }
        Path state = server.launcher.state();
        Files.delete(state.resolve("deadline"));
        ended(postmaster);

        String recover = "SIAGA_GUARD_REPORTS=%s postgres --single -D %s postgres </dev/null";
        assertEquals(0, server.run("sh", "-c", recover.formatted(state, server.data)), server::log);

        await().atMost(SOON).until(() -> Files.exists(state.resolve("log-end")));
        LogEnd reported = LogEnd.ofFencedPrimary(
                        Map.of("siaga.dev/log-end", Files.readString(state.resolve("log-end"))))
                .orElseThrow();
        assertEquals(1, reported.timeline());
        long beyond = reported.at().bytes() - end;
        assertTrue(beyond >= 0 && beyond < 8192, () -> "bytes of PostgreSQL's own records after the commit: " + beyond);
    }

    @Test
    void an_unmanaged_primary_runs_until_a_shutdown_which_is_clean() throws Exception {
        deadline.lift();
        Process postmaster = server.start();

        assertEquals(0, server.run("pg_ctl", "-D", server.data.toString(), "-m", "fast", "stop"));

        assertEquals(0, ended(postmaster));
        assertTrue(server.log().contains("database system is shut down"), server::log);
    }

    @Test
    void the_agent_sees_a_postmaster_that_no_watcher_would_stop() throws Exception {
        deadline.lift();
        server.start();
        server.run("kill", "-STOP", Long.toString(server.child("siaga fence").pid()));
        await().atMost(SOON).until(() -> server.launcher.watched().isEmpty());
        server.close();

        server.startWithoutLauncher();
        assertEquals(Optional.empty(), server.launcher.watched());
    }

    private int promote() throws IOException {
        return server.run("pg_ctl", "-D", server.data.toString(), "-w", "promote");
    }

    private static int ended(Process process) {
        await().atMost(SOON).until(() -> !process.isAlive());
        return process.exitValue();
    }

    /** Completes with when the last acknowledged commit was sent: a stall of this JVM is no late commit. */
    private static CompletableFuture<Duration> writeUntilRefused(Connection session) throws SQLException {
        Statement sql = session.createStatement();
        sql.execute("CREATE TABLE written (id int)");
        return CompletableFuture.supplyAsync(
                () -> {
                    Duration last = Duration.ZERO;
                    try (sql) {
                        while (true) {

                            Duration sent = Deadline.now();
                            sql.execute("INSERT INTO written SELECT 1 FROM pg_sleep(0.005)");
                            last = sent;
                        }
                    } catch (SQLException _) {
                        return last;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Thread::startVirtualThread);
    }
}
