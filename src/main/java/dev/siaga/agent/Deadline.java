package dev.siaga.agent;

import dev.siaga.rules.words.Longer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;

/**
 * Until when PostgreSQL may be primary. It is a file, which the {@link Launcher} enforces whether the agent runs or not.
 * Times are the machine's uptime, which all containers share and nobody can set.
 */
final class Deadline {
    private static final String UNLIMITED = "unlimited";
    private static final int MILLIS_OF_A_TICK = 10;

    private final Path file;
    /** An uptime of an earlier boot means nothing. */
    private final String boot;

    Deadline(Path folder) throws IOException {
        this.file = folder.resolve("deadline");
        this.boot = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip() + " ";
    }

    static Duration now() throws IOException {
        return ofTicks(Files.readString(Path.of("/proc/uptime")).split(" ")[0].replace(".", ""));
    }

    static Duration ofTicks(String hundredths) {
        return Duration.ofMillis(Long.parseLong(hundredths) * MILLIS_OF_A_TICK);
    }

    void set(Duration uptime) throws IOException {
        write(Long.toString(Math.max(0, uptime.toMillis()) / MILLIS_OF_A_TICK));
    }

    void expire() throws IOException {
        set(Duration.ZERO);
    }

    /** For a database that Siaga doesn't manage. */
    void lift() throws IOException {
        write(UNLIMITED);
    }

    /** Zero once it has passed, and empty while it is lifted. */
    Optional<Duration> remaining() throws IOException {
        String deadline = read();
        return deadline.equals(UNLIMITED)
                ? Optional.empty()
                : Optional.of(Longer.of(Duration.ZERO, ofTicks(deadline).minus(now())));
    }

    /** Whether PostgreSQL may be primary now. */
    boolean holds() throws IOException {
        return remaining().map(Duration::isPositive).orElse(true);
    }

    private String read() throws IOException {
        String line = Files.exists(file) ? Files.readString(file).strip() : "";
        return line.startsWith(boot) ? line.substring(boot.length()) : "0";
    }

    /** The launcher would take a half-written file for no deadline. */
    private void write(String deadline) throws IOException {
        Path next = Files.writeString(file.resolveSibling("deadline.next"), boot + deadline + "\n");
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
