package dev.siaga.agent;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Installs {@code launcher.sh}, which enforces the {@link Deadline} in the database's container, and reads what it reports. */
final class Launcher {
    /** Its watcher reports ten times a second, unless the processors are starved. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(5);

    private static final Pattern REPORT = Pattern.compile(" *(\\d+) +(\\d+) (primary|standby)\n");

    /** @param primary whether this run of PostgreSQL has ever been without {@code standby.signal} */
    record Watched(boolean primary, boolean toldToPromote) {}

    private final Path folder;

    Launcher(Path folder) {
        this.folder = folder;
    }

    /** By a rename, because bash reads a script while it runs it. */
    void install() throws IOException {
        for (String name : List.of("postgres", "pg_ctl")) {
            Path next = folder.resolve(name + ".next");
            try (InputStream script = Launcher.class.getResourceAsStream("/agent/launcher.sh")) {
                Files.copy(script, next, StandardCopyOption.REPLACE_EXISTING);
            }
            Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rwxr-xr-x"));
            Files.move(next, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
    }

    /** Empty if no watcher would stop this postmaster: it wasn't started by the launcher, or its watcher is frozen. */
    Optional<Watched> watched(long postmaster) throws IOException {
        Path file = folder.resolve("watcher");
        Matcher report = REPORT.matcher(Files.exists(file) ? Files.readString(file) : "");
        boolean alive = report.matches()
                && Long.parseLong(report.group(1)) == postmaster
                && Deadline.now().minus(Deadline.ofTicks(report.group(2))).abs().compareTo(SILENT_AFTER) < 0;
        return alive
                ? Optional.of(new Watched(report.group(3).equals("primary"), Files.exists(folder.resolve("promoting"))))
                : Optional.empty();
    }
}
