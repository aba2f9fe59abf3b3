package dev.siaga.pooler;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.CertificateAuthority;
import dev.siaga.lab.Command;
import dev.siaga.lab.Credentials;
import dev.siaga.lab.Tools;
import dev.siaga.operator.OperatorClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.postgresql.plugin.AuthenticationPlugin;
import org.postgresql.plugin.AuthenticationRequestType;

/** A real PgBouncer before a real PostgreSQL. Its own hosts file lets the names of Siaga's Services lead there. */
final class RealPgBouncer implements AutoCloseable {
    static final Duration SOON = Duration.ofSeconds(30);
    static final InetSocketAddress ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 6441);
    static final InetSocketAddress OTHER_ADDRESS = new InetSocketAddress(InetAddress.getLoopbackAddress(), 6443);

    private static final List<String> AS_POSTGRES =
            List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups");

    private final Path folder;
    private final Process postgres;
    private final Process pgbouncer;

    RealPgBouncer(Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 orders-rw orders-rw.shop.svc orders-ro\n");
        Files.writeString(folder.resolve("users"), "\"postgres\" \"app\"\n\"siaga\" \"admin\"\n");
        Files.writeString(folder.resolve("pgbouncer.ini"), """
                [databases]
                orders = host=orders-rw port=5442 dbname=postgres
                * = host=orders-rw.shop.svc port=5442 dbname=postgres
                reports = host=orders-ro port=5442 dbname=postgres
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = 6441
                unix_socket_dir =
                auth_type = scram-sha-256
                auth_file = users
                admin_users = siaga
                pool_mode = transaction
                ignore_startup_parameters = extra_float_digits
                """);
        Command.run(List.of("chown", "-R", "postgres", folder.toString()));
        Path programs = Tools.installed().postgres();
        start(List.of(), programs.resolve("initdb").toString(), "-D", "data", "--auth=trust", "--no-sync")
                .onExit()
                .join();
        postgres = start(
                List.of(),
                programs.resolve("postgres").toString(),
                "-D",
                "data",
                "-p",
                "5442",
                "-k",
                "",
                "-h",
                "127.0.0.1");
        await().atMost(SOON)
                .until(() -> Command.attempt(List.of(
                                        programs.resolve("pg_isready").toString(), "-h", "127.0.0.1", "-p", "5442"))
                                .exitCode()
                        == 0);
        pgbouncer = start(
                List.of("unshare", "--mount", "sh", "-c", "mount --bind hosts /etc/hosts && exec \"$@\"", "sh"),
                "/usr/sbin/pgbouncer",
                "pgbouncer.ini");
        await().atMost(SOON)
                .failFast(() -> assertTrue(pgbouncer.isAlive(), Files.readString(folder.resolve("log"))))
                .ignoreExceptions()
                .untilAsserted(() -> connect("orders").close());
    }

    /** A second PgBouncer, which lets clients in this way. It has only its admin console, at {@link #OTHER_ADDRESS}. */
    Process other(String authType, String tlsMode) throws IOException {
        Credentials tls = new CertificateAuthority("pooler").server("pgbouncer", List.of("pgbouncer"));
        Files.writeString(folder.resolve("tls.crt"), tls.certificate());
        Files.writeString(folder.resolve("tls.key"), tls.key());
        Files.writeString(folder.resolve("other.ini"), """
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = 6443
                unix_socket_dir =
                auth_type = %s
                auth_file = users
                admin_users = siaga
                client_tls_sslmode = %s
                client_tls_cert_file = tls.crt
                client_tls_key_file = tls.key
                """.formatted(authType, tlsMode));
        Command.run(List.of("chown", "postgres", folder + "/tls.crt", folder + "/tls.key", folder + "/other.ini"));
        return start(List.of(), "/usr/sbin/pgbouncer", "other.ini");
    }

    private Process start(List<String> before, String... command) throws IOException {
        return new ProcessBuilder(Stream.of(before, AS_POSTGRES, List.of(command))
                        .flatMap(List::stream)
                        .toList())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(url(database) + "&password=app");
    }

    /** PgBouncer looks for unused databases three times a second, and doesn't count a client that is logging in. */
    Connection connectSlowly(String database) throws SQLException {
        return DriverManager.getConnection(
                url(database) + "&authenticationPluginClassName=" + SlowPassword.class.getName());
    }

    public static final class SlowPassword implements AuthenticationPlugin {
        @Override
        public char[] getPassword(AuthenticationRequestType type) {
            OperatorClock.SYSTEM.sleep(Duration.ofSeconds(1));
            return "app".toCharArray();
        }
    }

    private static String url(String database) {
        return "jdbc:postgresql://127.0.0.1:6441/%s?user=postgres&prepareThreshold=0"
                .formatted(URLEncoder.encode(database, StandardCharsets.UTF_8));
    }

    void signal(String name) {
        Command.run(List.of("kill", "-" + name, Long.toString(pgbouncer.pid())));
    }

    /** Only new sessions notice it. */
    void signalPostmaster(String name) {
        Command.run(List.of("kill", "-" + name, Long.toString(postgres.pid())));
    }

    @Override
    public void close() throws IOException {
        if (!pgbouncer.isAlive()) {
            System.out.printf(
                    "PgBouncer has ended with %d:%n%s", pgbouncer.exitValue(), Files.readString(folder.resolve("log")));
        }
        pgbouncer.destroyForcibly().onExit().join();
        postgres.descendants().forEach(ProcessHandle::destroyForcibly);
        postgres.destroyForcibly().onExit().join();
    }
}
