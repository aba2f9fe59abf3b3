package dev.siaga.city;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.Tools;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A real PostgreSQL server of its own, at an address of this machine that isn't its loopback. */
public final class RealPostgres implements AutoCloseable {
    private static final List<String> AS_POSTGRES =
            List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", "--");
    private static final Duration SOON = Duration.ofSeconds(90);

    private final String address;
    private final Path programs;
    private final Path data;
    private Process server;

    public RealPostgres(Path folder, String address) {
        this.address = address;
        this.data = folder.resolve("reports");
        this.programs = programs();
        try {
            run(List.of("chmod", "0755", folder.toString()));
            run(List.of("install", "-d", "-o", "postgres", "-g", "postgres", "-m", "0700", data.toString()));
            run(as("initdb", "-D", data.toString(), "-A", "trust", "--no-sync"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start();
    }

    /** From the next start on, it wants a password by SCRAM, and TLS. */
    void requirePasswordAndTls() throws IOException {
        Files.writeString(data.resolve("pg_hba.conf"), "hostssl all all all scram-sha-256\n");
        Files.writeString(data.resolve("postgresql.conf"), "ssl = on\n", StandardOpenOption.APPEND);
        var command = new ArrayList<>(AS_POSTGRES);
        command.addAll(List.of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=db"));
        command.addAll(List.of("-keyout", data + "/server.key", "-out", data + "/server.crt"));
        assertEquals(0, run(command));
    }

    /** As the superuser, while it needs no password. */
    public void execute(String sql) throws IOException {
        assertEquals(0, run(as("psql", "-h", address, "-c", sql)), sql);
    }

    /** A clean shutdown. */
    void stop() {
        beginToStop().join();
    }

    /** Asks for a fast shutdown, and completes at its end. */
    public CompletableFuture<Process> beginToStop() {
        signal("INT");
        return server.onExit();
    }

    /** Restarts it so that the role {@code capture} can consume its changes. */
    public void decodeLogically() throws IOException {
        execute("CREATE ROLE capture LOGIN REPLICATION");
        execute("ALTER SYSTEM SET wal_level = logical");
        stop();
        start();
        execute("SELECT pg_create_logical_replication_slot('lagging', 'test_decoding')");
        execute("CREATE TABLE captured AS SELECT 1 AS id");
    }

    public Path data() {
        return data;
    }

    void start() {
        try {
            server = new ProcessBuilder(as(
                            "postgres",
                            "-D",
                            data.toString(),
                            "-c",
                            "listen_addresses=" + address,
                            "-c",
                            "unix_socket_directories="))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        await().atMost(SOON).until(() -> run(as("pg_isready", "-h", address, "-p", "5432")) == 0);
    }

    /** It accepts connections and answers nothing. */
    void freeze() {
        signal("STOP");
    }

    void thaw() {
        signal("CONT");
    }

    private void signal(String name) {
        try {
            run(List.of("kill", "-" + name, Long.toString(server.pid())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<String> as(String program, String... words) {
        var command = new ArrayList<>(AS_POSTGRES);
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(words));
        return command;
    }

    private static int run(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .onExit()
                .join()
                .exitValue();
    }

    private static Path programs() {
        return Tools.installed().postgres();
    }

    /** At once, as a power cut does. */
    void kill() {
        server.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
