package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where commits wait for other cities, these take over without waiting for the old primary's end, and no acknowledged row is lost. */
@Tag("slow")
class SynchronousIT extends WaitingCommitsScenario {
    @BeforeEach
    void commits_wait() {
        patchPolicy("{\"lease\": {\"renewEvery\": \"1s\"}}");
        running().commitsWait(true);
    }

    @Test
    @Order(1)
    @Fault("synchronous-power-cut")
    void a_city_that_loses_power_is_replaced_within_seconds_where_commits_wait_for_other_cities() throws Exception {
        judge("synchronous-power-cut", () -> lab().powerCut(old().name()));
    }

    @Test
    @Order(2)
    @Fault("synchronous-cut-off")
    void a_city_that_is_cut_off_has_acknowledged_nothing_that_is_lost_where_commits_wait_for_other_cities()
            throws Exception {
        judge("synchronous-cut-off", () -> lab().cutOff(old().name()));
    }

    @Test
    @Order(3)
    @Fault("synchronous-disk-full")
    void a_city_whose_disk_stays_full_is_replaced_without_a_human_where_commits_wait_for_other_cities()
            throws Exception {
        giveUpSoon();
        City primary;
        try (var disk = new FullDisk(this)) {
            disk.awaitCityGivesUp();
            primary = takenOver("synchronous-disk-full");
        }
        assertEquals(primary, running().settle());
        assertEquals(List.of(), lost());
    }

    /** A full disk does that only now and then. Here Patroni's own database has a version that nobody can open. */
    @Test
    @Order(4)
    @Fault("synchronous-sessions-refused")
    void a_primary_that_streams_but_refuses_its_patroni_is_replaced_by_another_city() throws Exception {
        giveUpSoon();
        var leader = running().estate().awaitPrimary();
        var database = Superuser.ask(leader, "SELECT oid FROM pg_database WHERE datname = 'postgres'");
        var file = Divergence.dataFolder(running(), leader).resolve("base", database, "PG_VERSION");
        var version = ByteBuffer.wrap(Files.readAllBytes(file));
        City primary;
        // Kept open, because Patroni may replace the folder before the version is put back.
        try (var original = FileChannel.open(file, StandardOpenOption.WRITE)) {
            try {
                faultBegins();
                Files.writeString(file, "9\n");
                Superuser.ask(
                        leader,
                        "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE datname = 'postgres'");
                primary = takenOver("synchronous-sessions-refused");
            } finally {
                original.write(version);
            }
        }
        assertEquals(primary, running().settle());
        assertEquals(List.of(), lost());
    }

    /** The books are closed when the old city is back: its own client may have been told something that nobody else knows. */
    private void judge(String scenario, Runnable fault) throws SQLException {
        faultBegins();
        var struck = Instant.now();
        fault.run();
        var primary = takenOver(scenario);
        var first = others().stream()
                .map(city -> running().awaitRecovery(struck, city, PATIENCE))
                .min(Comparator.naturalOrder())
                .orElseThrow();

        assertEquals(primary, running().settle(), "the city that came back stays standby");
        var lost = lost();
        running()
                .judges()
                .tell("%s first_write_s=%.1f lost_rows=%d primary=%s"
                        .formatted(scenario, first.toMillis() / 1000.0, lost.size(), primary));
        assertEquals(List.of(), lost);
        assertEquals(
                "HolderSealed",
                History.moves(status(primary)).getFirst().reason(),
                "a takeover that waits for the old primary's end has another reason");
    }
}
