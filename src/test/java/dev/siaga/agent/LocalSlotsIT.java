package dev.siaga.agent;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.agent.SlotAnswer;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.lab.Tools;
import dev.siaga.rules.failover.slots.SlotReport;
import dev.siaga.rules.failover.slots.SlotSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent's orders for logical slots, on a real primary and its standby. */
class LocalSlotsIT {
    private static final String STANDBY_PORT = "5443";

    private LaunchedPostgres server;
    private LocalSlots primary;
    private Path copy;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new LaunchedPostgres(folder);
        copy = folder.resolve("standby");
        new Deadline(server.launcher.state()).lift();
        server.start();
        primary = new LocalSlots(server.launcher.socket());
        await().atMost(LaunchedPostgres.SOON)
                .ignoreExceptions()
                .until(() -> report(primary).primary());
    }

    @AfterEach
    void stop() throws IOException {
        standbyControl("stop", "-m", "immediate");
        server.close();
    }

    @Test
    void a_consumer_reads_nothing_that_an_awaited_standby_lacks() throws Exception {
        ask(
                "SELECT pg_create_physical_replication_slot('bandung', true), pg_create_logical_replication_slot('debezium', 'test_decoding', failover => true)");
        var waiting = new SlotSettings(SlotSettings.Mode.SERVE, Set.of("bandung"));
        set(primary, waiting);
        ask("CREATE TABLE rows AS SELECT 1");

        var read = new FutureTask<>(() -> ask("SELECT * FROM pg_logical_slot_get_changes('debezium', NULL, NULL)"));
        Thread.startVirtualThread(read);

        assertThrows(TimeoutException.class, () -> read.get(2, TimeUnit.SECONDS));
        set(primary, SlotSettings.of(SlotSettings.Mode.NONE));
        assertTrue(read.get(LaunchedPostgres.SOON.toSeconds(), TimeUnit.SECONDS));
        assertFalse(
                Files.readString(server.data.resolve("postgresql.auto.conf")).contains("="));
    }

    @Test
    void a_promoted_standby_drops_only_its_copies_and_a_primary_none_of_its_own() throws Exception {
        LocalSlots standby = startStandby();
        set(standby, SlotSettings.of(SlotSettings.Mode.COPY));
        ask("SELECT pg_create_logical_replication_slot('debezium', 'test_decoding', failover => true)");
        await().atMost(LaunchedPostgres.SOON)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    ask("SELECT pg_log_standby_snapshot()");
                    ask("SELECT * FROM pg_logical_slot_get_changes('debezium', NULL, NULL)");
                    return report(standby).validCopies().contains("debezium");
                });
        assertEquals("bandung", report(primary).streams().getFirst().slot());
        assertEquals(report(primary).timeline(), report(standby).timeline());

        primary.dropInherited(true);
        primary.dropInherited(false);
        standby.dropInherited(true);
        standby.dropInherited(false);
        assertEquals(1, report(primary).logical().size());
        assertEquals(0, standbyControl("promote"), server::log);
        assertEquals(Set.of("debezium"), report(standby).validCopies());
        standby.dropInherited(true);

        assertEquals(List.of(), report(standby).logical());
    }

    @Test
    void a_demoted_primary_drops_its_failover_slots_and_no_other() throws Exception {
        ask(
                "SELECT pg_create_logical_replication_slot('debezium', 'test_decoding', failover => true), pg_create_logical_replication_slot('audit', 'test_decoding')");
        assertEquals(0, server.run("pg_ctl", "stop", "-D", server.data.toString()));
        server.startAsStandby();
        await().atMost(LaunchedPostgres.SOON)
                .ignoreExceptions()
                .until(() -> !report(primary).primary());

        primary.dropInherited(false);

        assertEquals(
                List.of("audit"),
                report(primary).logical().stream().map(SlotReport.Logical::name).toList());
    }

    /** It has no launcher and no relay, so it trusts its socket. */
    private LocalSlots startStandby() throws IOException {
        assertEquals(
                0,
                server.run(
                        Tools.installed().postgres().resolve("pg_basebackup").toString(),
                        "-D",
                        copy.toString(),
                        "-d",
                        "host=127.0.0.1 dbname=postgres port=" + LaunchedPostgres.PORT,
                        "--write-recovery-conf",
                        "--create-slot",
                        "--slot=bandung",
                        "--checkpoint=fast",
                        "--no-sync"),
                server::log);
        Files.writeString(copy.resolve("pg_hba.conf"), "local all all trust\n");
        assertEquals(
                0,
                standbyControl(
                        "start",
                        "-o",
                        "-p %s -h '' -k %s -c wal_level=logical -c fsync=off".formatted(STANDBY_PORT, copy)),
                server::log);
        return new LocalSlots(copy.resolve(".s.PGSQL." + STANDBY_PORT));
    }

    private int standbyControl(String... arguments) throws IOException {
        return server.run(Stream.concat(
                        Stream.of(Tools.installed().postgres().resolve("pg_ctl").toString(), "-D", copy.toString()),
                        Stream.of(arguments))
                .toArray(String[]::new));
    }

    private static void set(LocalSlots member, SlotSettings settings) throws IOException {
        member.set(SlotSettings.parse(settings.text()));
        await().atMost(LaunchedPostgres.SOON)
                .until(() -> report(member).settings().equals(settings));
    }

    private static SlotReport report(LocalSlots member) throws IOException {
        return SlotAnswer.parse(Fields.of(member.report(), "slots"));
    }

    private boolean ask(String sql) throws SQLException {
        try (Connection session = server.connect();
                Statement statement = session.createStatement()) {
            return statement.execute(sql);
        }
    }
}
