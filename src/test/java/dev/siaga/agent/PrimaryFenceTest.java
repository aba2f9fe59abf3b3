package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two child processes stand for PostgreSQL and its instance manager. The fence sees no other process. */
class PrimaryFenceTest {
    @TempDir
    private Path data;

    private Process postgres;
    private Process manager;
    private PrimaryFence fence;

    @BeforeEach
    void start() throws IOException {
        postgres = new ProcessBuilder("sleep", "60").start();
        manager = new ProcessBuilder("sleep", "60").start();
        fence = new PrimaryFence(data, new PodProcesses() {
            @Override
            boolean isPostgres(long pid) {
                return pid == postgres.pid() && postgres.isAlive();
            }

            @Override
            List<ProcessHandle> postgres() {
                return List.of(postgres.toHandle());
            }

            @Override
            List<ProcessHandle> instanceManagers() {
                return List.of(manager.toHandle());
            }
        });
    }

    @AfterEach
    void stop() {
        postgres.destroyForcibly();
        manager.destroyForcibly();
    }

    @Test
    void a_primary_runs_while_it_is_permitted_and_is_killed_with_its_manager_afterwards() throws Exception {
        postmaster("*", "ready");

        assertFalse(fence.enforce(true));
        assertKills();
    }

    @Test
    void a_standby_needs_no_permission() throws IOException {
        postmaster("*", "ready");
        Files.createFile(data.resolve("standby.signal"));

        assertFalse(fence.enforce(false));
        assertTrue(fence.standby());
    }

    @Test
    void a_promotion_is_stopped_also_after_postgres_has_removed_the_signal_file() throws Exception {
        postmaster("*", "ready");
        Files.createFile(data.resolve("standby.signal"));
        Files.createFile(data.resolve("promote"));
        fence.enforce(true);
        Files.delete(data.resolve("promote"));

        assertTrue(fence.promoting());
        assertKills();
    }

    @Test
    void a_primary_does_not_become_a_standby_by_a_file() throws Exception {
        postmaster("*", "ready");
        fence.enforce(true);
        Files.createFile(data.resolve("standby.signal"));

        assertFalse(fence.standby());
        assertKills();
    }

    @Test
    void a_manager_that_could_start_its_crashed_primary_again_is_killed() throws Exception {
        postmaster("*", "ready");
        fence.enforce(true);
        postgres.destroyForcibly().waitFor();
        fence.enforce(true);

        assertKills();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1"})
    void a_server_that_no_client_can_reach_is_left_alone(String address) throws IOException {
        postmaster(address, "ready");

        assertFalse(fence.enforce(false));
    }

    @Test
    void a_file_that_a_crash_has_left_is_no_primary() throws Exception {
        postmaster("*", "ready");
        postgres.destroyForcibly().waitFor();

        assertFalse(fence.enforce(false));
        assertTrue(manager.isAlive());
    }

    private void postmaster(String listens, String status) throws IOException {
        Files.write(
                data.resolve("postmaster.pid"),
                List.of(
                        Long.toString(postgres.pid()),
                        data.toString(),
                        "1",
                        "5432",
                        "/controller/run",
                        listens,
                        "0 0",
                        status));
    }

    private void assertKills() throws InterruptedException {
        assertTrue(fence.enforce(false));
        assertTrue(postgres.waitFor(Duration.ofSeconds(10)));
        assertTrue(manager.waitFor(Duration.ofSeconds(10)));
    }
}
