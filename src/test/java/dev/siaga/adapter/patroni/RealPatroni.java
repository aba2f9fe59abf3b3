package dev.siaga.adapter.patroni;

import dev.siaga.lab.Credentials;
import dev.siaga.lab.SingleCity;
import dev.siaga.lab.Template;
import dev.siaga.lab.Tools;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A Patroni cluster of one member with a database of its own: processes of this machine that keep their state in a city's API server. */
public final class RealPatroni implements AutoCloseable {
    public static final String NAMESPACE = "facts";

    private static final Template CONFIGURATION = Template.read("src/test/resources/patroni/real-member.yml");
    private static final List<String> AS_POSTGRES =
            List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--");

    private final Path patroni;
    private final String scope;
    private final int number;
    private final Path home;
    private final Optional<RealPatroni> follows;
    private Process process;

    /** Of the Patroni installed in a folder; {@code number} tells its ports from those of the others. */
    public RealPatroni(SingleCity city, Path patroni, Path folder, int number, Optional<RealPatroni> follows) {
        this.patroni = patroni;
        this.number = number;
        this.follows = follows;
        scope = "cluster" + number;
        home = folder.resolve(scope);
        run("chmod", "0755", folder.toString());
        run("install", "-d", "-o", "postgres", "-g", "postgres", "-m", "0700", home.toString());
        run("install", "-o", "postgres", "-m", "0600", city.kubeconfig().toString(), home + "/kubeconfig");
        city.client()
                .resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(scope + "-0")
                        .withNamespace(NAMESPACE)
                        .withLabels(Map.of("application", "patroni", "cluster-name", scope))
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("patroni")
                        .withImage("patroni")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        configure("");
        start();
    }

    void start() {
        var command = new ArrayList<>(AS_POSTGRES);
        command.addAll(List.of(patroni + "/bin/patroni", home + "/patroni.yml"));
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        home.resolveSibling(scope + ".log").toFile()));
        builder.environment().putAll(Map.of("KUBECONFIG", home + "/kubeconfig", "HOME", home.toString()));
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Patroni stops its database first. */
    public void stop() {
        process.destroy();
        process.onExit().join();
    }

    /** Behind Patroni's back, which starts it again. */
    void stopDatabase() {
        run("kill", "-INT", Long.toString(postmaster().orElseThrow().pid()));
    }

    Path data() {
        return home.resolve("data");
    }

    private Optional<ProcessHandle> postmaster() {
        try (Stream<String> lines = Files.lines(data().resolve("postmaster.pid"))) {
            return lines.findFirst().map(Long::valueOf).flatMap(ProcessHandle::of);
        } catch (NoSuchFileException stopped) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Has the REST interface speak TLS from now on, and ask for client certificates of this authority as {@code verifyClient} says. */
    void secure(Credentials own, String authority, String verifyClient) {
        write("rest.pem", own.certificate() + "\n" + own.key());
        write("clients.pem", authority);
        configure("  certfile: %1$s/rest.pem\n  cafile: %1$s/clients.pem\n  verify_client: %2$s"
                .formatted(home, verifyClient));
        run("kill", "-HUP", Long.toString(process.pid()));
    }

    void unsecure() {
        configure("");
        run("kill", "-HUP", Long.toString(process.pid()));
    }

    PatroniMember open() {
        return at("http", new PatroniAccess(Optional.empty(), Optional.empty()));
    }

    /** Of its REST interface. */
    public URI address() {
        return open().address();
    }

    PatroniMember at(String scheme, PatroniAccess access) {
        return new PatroniMember(URI.create("%s://127.0.0.1:%d".formatted(scheme, 8010 + number)), access);
    }

    String scope() {
        return scope;
    }

    int port() {
        return 5440 + number;
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port() + "/postgres?user=postgres");
    }

    /** One more that streams from its database under this name, and sends receipts as a standby does. */
    Process receiver(String name) throws IOException {
        Path log = Files.createTempDirectory(home.getParent(), "received");
        String from = "host=127.0.0.1 port=%d user=postgres application_name=%s".formatted(port(), name);
        return new ProcessBuilder(programs() + "/pg_receivewal", "--synchronous", "-D", log.toString(), "-d", from)
                .redirectErrorStream(true)
                .redirectOutput(home.resolveSibling(scope + "-receiver.log").toFile())
                .start();
    }

    /** Whether its database takes connections. */
    public boolean accepts() {
        try (var connection = connect()) {
            return connection.isValid(1);
        } catch (SQLException e) {
            return false;
        }
    }

    /** The first column of the first row; empty when there is none. */
    Optional<String> ask(String sql) throws SQLException {
        try (var connection = connect();
                var rows = connection.createStatement().executeQuery(sql)) {
            return rows.next() ? Optional.ofNullable(rows.getString(1)) : Optional.empty();
        }
    }

    void execute(String sql) throws SQLException {
        try (var connection = connect();
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private void configure(String tls) {
        write(
                "patroni.yml",
                CONFIGURATION.filled(Map.of(
                        "scope", scope,
                        "name", scope + "-0",
                        "namespace", NAMESPACE,
                        "rest", Integer.toString(8010 + number),
                        "port", Integer.toString(port()),
                        "home", home.toString(),
                        "programs", programs().toString(),
                        "tls", tls,
                        "follows", follows.map(RealPatroni::followed).orElse(""))));
    }

    private String followed() {
        return "    standby_cluster: {host: 127.0.0.1, port: %d, create_replica_methods: [basebackup]}"
                .formatted(port());
    }

    private void write(String name, String text) {
        try {
            Path file = Files.writeString(home.resolve(name), text);
            run("chown", "postgres", file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path programs() {
        return Tools.installed().postgres();
    }

    private static void run(String... command) {
        try {
            int code = new ProcessBuilder(command)
                    .inheritIO()
                    .start()
                    .onExit()
                    .join()
                    .exitValue();
            if (code != 0) {
                throw new IllegalStateException(String.join(" ", command) + " ended with " + code);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Its database would outlive Patroni, and keep the port from the next class. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        postmaster().ifPresent(ProcessHandle::destroyForcibly);
    }
}
