package dev.siaga.lab.client;

import dev.siaga.lab.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/** PostgreSQL's own load generator, on the database {@code orders}. */
public record Pgbench(Path program) {
    /** Enough for 200 transactions a second from a city that is 15 ms away. */
    public static final int CLIENTS = 20;

    private static final Duration RESTART_AFTER = Duration.ofMillis(500);

    /** Creates its tables, with 100,000 accounts for each unit of the scale. */
    public void initialize(String address, int scale) {
        Command.run(
                List.of(program.toString(), "--initialize", "--init-steps=dtgvp", "--scale=" + scale, url(address)));
    }

    /** Runs until this process is killed. pgbench ends when its connections break, so it is started again. */
    public void run(Route route, int transactionsPerSecond) throws IOException, InterruptedException {
        run(route, transactionsPerSecond, "prepared", Pgbench::url);
    }

    /** The same as docs/applications.md says it for PgBouncer. Before its version 1.21 it keeps no prepared statements. */
    public void runThroughPooler(Route route, int transactionsPerSecond) throws IOException, InterruptedException {
        run(route, transactionsPerSecond, "extended", address -> "postgresql://app:app@" + address + "/orders");
    }

    /** The errors in a file that has its output. */
    public static List<String> errors(Path output) throws IOException {
        return Files.readAllLines(output).stream()
                .filter(line -> line.startsWith("pgbench: error"))
                .toList();
    }

    private void run(Route route, int transactionsPerSecond, String protocol, UnaryOperator<String> url)
            throws IOException, InterruptedException {
        while (true) {
            var address = route.address();
            if (address.isPresent()) {
                // The default script would wait for the lock on a branch during two round trips.
                new ProcessBuilder(
                                "setpriv",
                                "--pdeathsig=KILL",
                                program.toString(),
                                "--builtin=simple-update",
                                "--no-vacuum",
                                "--protocol=" + protocol,
                                "--time=3600",
                                "--client=" + CLIENTS,
                                "--rate=" + transactionsPerSecond,
                                url.apply(address.get()))
                        .inheritIO()
                        .start()
                        .waitFor();
            }
            Thread.sleep(RESTART_AFTER);
        }
    }

    private static String url(String address) {
        return "postgresql://app:app@" + address + "/orders?sslmode=disable&target_session_attrs=read-write"
                + "&connect_timeout=2&tcp_user_timeout=3000&keepalives_idle=2&keepalives_interval=1";
    }
}
