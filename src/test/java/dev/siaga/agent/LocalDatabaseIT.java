package dev.siaga.agent;

import static dev.siaga.agent.LaunchedPostgres.SOON;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.agent.DatabaseStatus;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.lab.Command;
import dev.siaga.lab.Patience;
import dev.siaga.lab.StallableDisk;
import dev.siaga.lab.client.LaggingConsumer;
import dev.siaga.rules.failover.model.CommitSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent is root here, and PostgreSQL accepts only its own user on its socket. So every session goes through the relay. */
class LocalDatabaseIT {
    private static final Duration NOTICED = Duration.ofSeconds(2);

    private LaunchedPostgres server;
    private LocalDatabase database;
    private Path folder;

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        server = new LaunchedPostgres(folder);
        new Deadline(server.launcher.state()).lift();
        server.start();
        database = new LocalDatabase(server.launcher.socket());
        await().atMost(SOON).ignoreExceptions().until(() -> status().position().bytes() > 0);
    }

    @AfterEach
    void stop() {
        database.disconnect();
        server.close();
    }

    @Test
    void it_reports_the_settings_in_effect_and_slots_and_runs_a_checkpoint() throws Exception {
        assertEquals(new CommitSettings.Read("on", ""), status().commits());
        execute("CREATE DATABASE orders");
        execute("ALTER DATABASE orders SET synchronous_commit = local");
        execute("SELECT pg_create_physical_replication_slot('bandung')");
        execute("ALTER SYSTEM SET max_connections = 77");
        execute("SELECT pg_reload_conf()");

        assertEquals("local", status().commits().synchronousCommit());
        assertEquals("bandung", database.status().at("/slots/0/name").asText());
        await().atMost(SOON)
                .until(() -> database.status().at("/pendingRestart/0").asText().equals("max_connections"));

        database.checkpoint();
        assertTrue(server.log().contains("checkpoint complete"), server::log);
    }

    @Test
    void the_checkpoint_waits_for_a_slow_archive_but_not_for_one_that_fails() throws Exception {
        execute("ALTER SYSTEM SET archive_mode = on");
        execute("ALTER SYSTEM SET archive_command = 'sleep 1; test ! -e archive-is-down'");
        restart();
        execute("CREATE TABLE archived (); SELECT pg_switch_wal()");

        database.checkpoint();

        assertFalse(segmentsWait());

        Files.createFile(server.data.resolve("archive-is-down"));
        execute("CREATE TABLE refused (); SELECT pg_switch_wal()");

        assertTimeout(Duration.ofSeconds(25), database::checkpoint);

        assertTrue(segmentsWait());
    }

    private void restart() throws IOException {
        assertEquals(0, server.run("pg_ctl", "stop", "-D", server.data.toString()), server::log);
        server.start();
        await().atMost(SOON).ignoreExceptions().until(() -> status().position().bytes() > 0);
    }

    private boolean segmentsWait() throws IOException {
        try (var files = Files.list(server.data.resolve("pg_wal/archive_status"))) {
            return files.anyMatch(file -> file.toString().endsWith(".ready"));
        }
    }

    @Test
    void a_consumer_is_ended_again_each_time_that_it_reconnects() throws Exception {
        execute("SELECT pg_create_logical_replication_slot('debezium', 'test_decoding')");
        try (var consumer = LaggingConsumer.start(
                "127.0.0.1:%s/postgres".formatted(LaunchedPostgres.PORT), "debezium", "postgres", "")) {
            await().atMost(SOON).until(() -> consumer.connections() > 0);

            database.endConsumers();

            await().atMost(SOON).until(() -> consumer.connections() > 3);
        }
    }

    @Test
    void waiting_commits_are_ended_only_when_connections_run_out_and_none_is_acknowledged() throws Exception {
        execute("ALTER SYSTEM SET max_connections = 14");
        execute("ALTER SYSTEM SET synchronous_standby_names = 'bandung'");
        restart();
        List<Future<?>> commits = new ArrayList<>(List.of(waitingCommit(0)));

        database.freeConnections();
        for (int i = 1; i < 7; i++) {
            commits.add(waitingCommit(i));
        }
        database.freeConnections();

        for (Future<?> commit : commits) {
            var ended = assertThrows(ExecutionException.class, () -> commit.get(SOON.toSeconds(), TimeUnit.SECONDS));
            assertInstanceOf(SQLException.class, ended.getCause());
        }
    }

    /** Returns when it waits beside the earlier ones. */
    private Future<?> waitingCommit(int earlier) throws SQLException {
        var commit = new FutureTask<>(() -> {
            execute("CREATE TABLE waits_%d ()".formatted(earlier));
            return null;
        });
        Thread.ofVirtual().start(commit);
        try (Connection session = server.connect();
                Statement statement = session.createStatement()) {
            await().atMost(SOON).until(() -> {
                try (var row =
                        statement.executeQuery("SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'")) {
                    return row.next() && row.getInt(1) == earlier + 1;
                }
            });
        }
        return commit;
    }

    @Test
    void a_standby_that_waits_for_its_archive_may_still_start_a_wal_receiver() throws Exception {
        execute("ALTER SYSTEM SET restore_command = 'while [ -e silent ]; do sleep 0.1; done; false'");
        execute("ALTER SYSTEM SET wal_retrieve_retry_interval = '1s'");
        assertEquals(0, server.run("pg_ctl", "stop", "-D", server.data.toString()), server::log);
        server.startAsStandby();
        await().atMost(SOON).ignoreExceptions().until(() -> !receiverRuns());

        Path silent = Files.createFile(server.data.resolve("silent"));
        await().atMost(SOON).until(this::receiverRuns);

        Files.delete(silent);
        await().atMost(SOON).until(() -> !receiverRuns());
    }

    private boolean receiverRuns() throws IOException, InterruptedException {
        return status().standby().orElseThrow().receiverRuns();
    }

    @Test
    void an_idle_primary_and_commits_that_wait_for_a_standby_are_no_stall() throws Exception {
        execute("ALTER SYSTEM SET synchronous_standby_names = 'absent'");
        execute("SELECT pg_reload_conf()");
        await().atMost(SOON).until(() -> status().commits().standbyNames().equals("absent"));
        Future<?> commit = inBackground("CREATE TABLE waits ()");

        Patience.throughout(
                NOTICED.multipliedBy(3), Duration.ofMillis(500), () -> assertEquals(Optional.empty(), lastingStall()));

        assertFalse(commit.isDone());
    }

    @Test
    void a_wal_write_that_hangs_is_a_stall_until_it_has_ended() throws Exception {
        execute("CREATE TABLE rows (n int)");

        Path volume = folder.resolve("data/pg_wal");
        try (var disk = new StallableDisk(volume)) {
            execute("SELECT pg_switch_wal()"); // the segment that is open doesn't go through the mount
            execute("INSERT INTO rows VALUES (1)");
            disk.stall();
            inBackground("INSERT INTO rows VALUES (2)");
            Future<?> commit = inBackground("INSERT INTO rows VALUES (3)");

            await().atMost(SOON).until(() -> lastingStall().equals(Optional.of("its WAL isn't written")));

            disk.resume();
            commit.get();
            await().atMost(SOON).until(() -> lastingStall().isEmpty());
        }
    }

    @Test
    void a_full_data_volume_is_a_stall_until_there_is_room() throws Exception {
        Path volume = server.data.resolve("pg_stat_tmp");
        Command.run("mount", "-t", "tmpfs", "-o", "size=64k,mode=777", "disk", volume.toString());
        try {
            Command.attempt(List.of("dd", "if=/dev/zero", "of=" + volume.resolve("ballast")));
            await().atMost(SOON).until(() -> lastingStall().equals(Optional.of("its data volume is full")));

            Files.delete(volume.resolve("ballast"));
            await().atMost(SOON).until(() -> lastingStall().isEmpty());
        } finally {
            Command.run("umount", "--lazy", volume.toString());
        }
    }

    private Optional<String> lastingStall() {
        try {
            return status().stall()
                    .filter(stall -> stall.lasted().compareTo(NOTICED) >= 0)
                    .map(DatabaseStatus.Stall::cause);
        } catch (IOException | InterruptedException _) {
            return Optional.empty();
        }
    }

    private DatabaseStatus status() throws IOException, InterruptedException {
        return DatabaseStatus.parse(
                Fields.parse(database.statusOrStall().toString().getBytes(StandardCharsets.UTF_8)));
    }

    private Future<?> inBackground(String sql) {
        var task = new FutureTask<>(() -> {
            execute(sql);
            return sql;
        });
        Thread.startVirtualThread(task);
        return task;
    }

    private void execute(String sql) throws SQLException {
        try (Connection session = server.connect();
                Statement statement = session.createStatement()) {
            statement.execute(sql);
        }
    }
}
