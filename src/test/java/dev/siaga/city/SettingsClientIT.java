package dev.siaga.city;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.postgres.SettingsClient;
import dev.siaga.adapter.wire.Guarded;
import dev.siaga.adapter.wire.Reach;
import dev.siaga.lab.client.LaggingConsumer;
import dev.siaga.rules.failover.model.CommitSettings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsClientIT {
    private static final String HOST = "127.0.0.1";
    private static final int PORT = 5432;
    private static final SettingsClient.Login LOGIN = new SettingsClient.Login("siaga", "secret", "postgres");

    private final Vertx vertx = Vertx.vertx();

    /** As in the operator, no address that a user writes may lead to a member. */
    private final SettingsClient client = new SettingsClient(vertx, new Reach(List::of, new Guarded() {
        @Override
        public Optional<String> at(InetAddress address, int port) {
            return Optional.of("a Patroni member");
        }
    }));

    @AfterEach
    void stop() {
        vertx.close();
    }

    @Test
    void a_role_without_privileges_reads_what_alter_system_has_set(@TempDir Path folder) throws IOException {
        try (var server = new RealPostgres(folder, HOST)) {
            server.execute("CREATE ROLE siaga LOGIN PASSWORD 'secret'");
            awaitAnswer(LOGIN, new CommitSettings.Read("on", ""));

            server.execute("ALTER SYSTEM SET synchronous_commit = local");
            server.execute("SELECT pg_reload_conf()");
            awaitAnswer(LOGIN, new CommitSettings.Read("local", ""));

            server.stop();
            assertInstanceOf(CommitSettings.Unknown.class, client.read(HOST, PORT, LOGIN));
            server.requirePasswordAndTls();
            server.start();
            awaitAnswer(LOGIN, new CommitSettings.Read("local", ""));
            awaitAnswer(
                    new SettingsClient.Login("siaga", "wrong", "postgres"),
                    new CommitSettings.Unknown(
                            "PostgreSQL refuses Siaga (SQLSTATE 28000): check the role, its password, dbname and pg_hba.conf"));
        }
    }

    @Test
    void a_checkpoint_needs_the_role_pg_checkpoint(@TempDir Path folder) throws IOException {
        try (var server = new RealPostgres(folder, HOST)) {
            server.execute("CREATE ROLE siaga LOGIN PASSWORD 'secret'");
            awaitCheckpoint(
                    Optional.of("its role may not do that: run GRANT pg_checkpoint TO the role of postgresSecret"));

            server.execute("GRANT pg_checkpoint TO siaga");
            awaitCheckpoint(Optional.empty());
        }
    }

    @Test
    void a_login_can_end_consumers_only_with_pg_signal_backend_and_never_a_superuser(@TempDir Path folder)
            throws IOException {
        try (var server = new RealPostgres(folder, HOST)) {
            server.execute("CREATE ROLE siaga LOGIN PASSWORD 'secret'");
            server.decodeLogically();
            try (var _ = LaggingConsumer.start(HOST + "/postgres", "debezium", "capture", "")) {
                awaitLasting(Set.of("debezium"));

                server.execute("GRANT pg_signal_backend TO siaga");
                awaitLasting(Set.of());

                server.execute("ALTER ROLE capture SUPERUSER");
                awaitLasting(Set.of("debezium"));
            }
        }
    }

    @Test
    void a_consumer_is_ended_again_each_time_that_it_reconnects(@TempDir Path folder) throws IOException {
        try (var server = new RealPostgres(folder, HOST)) {
            server.execute("CREATE ROLE siaga LOGIN PASSWORD 'secret' IN ROLE pg_signal_backend");
            server.decodeLogically();
            try (var consumer = LaggingConsumer.start(HOST + "/postgres", "debezium", "capture", "")) {
                await().atMost(Duration.ofSeconds(90)).until(() -> consumer.changes() > 0);

                assertEquals(Optional.empty(), client.endConsumers(HOST, PORT, LOGIN, Duration.ofSeconds(90)));

                await().atMost(Duration.ofSeconds(60)).until(() -> consumer.connections() > 10);
            }
        }
    }

    private void awaitLasting(Set<String> names) {
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertEquals(Optional.of(names), client.lastingConsumers(HOST, PORT, LOGIN)));
    }

    private void awaitCheckpoint(Optional<String> failure) {
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertEquals(
                        failure,
                        client.checkpoint(HOST, PORT, LOGIN, Duration.ofSeconds(10))
                                .join()));
    }

    @Test
    void a_forbidden_network_gets_no_password() {
        var closed = new SettingsClient(vertx, new Reach(() -> List.of("127.0.0.0/8")));

        var refusal = assertInstanceOf(CommitSettings.Unknown.class, closed.read(HOST, PORT, LOGIN));

        assertTrue(refusal.why().contains("siaga.reach.forbidden"), refusal::why);
    }

    private void awaitAnswer(SettingsClient.Login login, CommitSettings expected) {
        await().atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertEquals(expected, client.read(HOST, PORT, login)));
    }
}
