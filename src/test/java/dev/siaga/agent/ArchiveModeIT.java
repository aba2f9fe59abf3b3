package dev.siaga.agent;

import static dev.siaga.agent.LaunchedPostgres.SOON;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher with a real PostgreSQL, whose files are written as CloudNativePG writes them. */
class ArchiveModeIT {
    @Test
    void only_the_promoted_instance_needs_no_restart_for_its_archive_mode(@TempDir Path folder) throws Exception {
        try (var server = new LaunchedPostgres(folder)) {
            new Deadline(server.launcher.state()).lift();
            Files.writeString(
                    server.data.resolve("postgresql.conf"), "include 'custom.conf'", StandardOpenOption.APPEND);
            configure(server, "always");
            Process postmaster = server.startAsStandby();

            assertEquals("always, restart", afterReload(server, "on"), "a replica of the promoted city");

            assertEquals(0, server.run("pg_ctl", "-D", server.data.toString(), "-w", "promote"), server::log);
            assertEquals("always", afterReload(server, "on"));

            assertEquals(0, server.run("pg_ctl", "-D", server.data.toString(), "-w", "stop"), server::log);
            postmaster.onExit().join();
            server.start();
            assertEquals("on", afterReload(server, "on"), "its next start");
        }
    }

    /** Returns a value by which a session shows that it has this file. */
    private static String configure(LaunchedPostgres server, String archiveMode) throws IOException {
        String version = UUID.randomUUID().toString();
        Files.writeString(
                server.data.resolve("custom.conf"),
                "archive_mode = '%s'\ncnpg.config_sha256 = '%s'\n".formatted(archiveMode, version));
        return version;
    }

    private static String afterReload(LaunchedPostgres server, String archiveMode) throws Exception {
        String version = configure(server, archiveMode);
        ask(server, "SELECT pg_reload_conf()");
        await().atMost(SOON).until(() -> version.equals(ask(server, "SHOW cnpg.config_sha256")));
        return ask(server, """
                SELECT setting || CASE WHEN pending_restart THEN ', restart' ELSE '' END
                FROM pg_settings WHERE name = 'archive_mode'""");
    }

    private static String ask(LaunchedPostgres server, String query) throws SQLException {
        try (var session = server.connect();
                var row = session.createStatement().executeQuery(query)) {
            row.next();
            return row.getString(1);
        }
    }
}
