package dev.siaga.agent;

import dev.siaga.adapter.agent.GuardScripts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Installs {@code launcher.sh}, which enforces the {@link Deadline} in the database's container, and reads what it reports. */
final class Launcher {
    /** Its watcher reports ten times a second, unless the processors are starved. */
    private static final Duration SILENT_AFTER = Duration.ofSeconds(5);

    private static final Pattern REPORT = Pattern.compile(" *(\\d+) +(\\d+) (primary|standby)\n");
    private static final int EXECUTABLE = 0755;

    /** As in {@code /tmp}: PostgreSQL may be another user, who adds files but can't replace the agent's. */
    private static final int SHARED = 01777;

    /** @param primary whether this run of PostgreSQL has ever been without {@code standby.signal} */
    record Watched(long postmaster, boolean primary, boolean toldToPromote) {}

    private final Path programs;
    private FileTime lastWanted = FileTime.fromMillis(0);

    Launcher(Path programs) {
        this.programs = programs;
    }

    /** The folder of the deadline, and of the launcher's reports. */
    Path state() {
        return programs.resolve("state");
    }

    /** Where {@code socket-relay.py} offers the sessions of a PostgreSQL that Patroni runs. */
    Path socket() {
        return state().resolve("socket");
    }

    void install() throws IOException {
        Files.setAttribute(Files.createDirectories(state()), "unix:mode", SHARED);
        String launcher = script("launcher.sh");
        install("postgres", launcher);
        install("pg_ctl", launcher);
        install("check-member.sh", script("check-member.sh"));
    }

    /** Patroni also gets a stand-in that has it run the launcher and the guard scripts. */
    void installForPatroni() throws IOException {
        installWithGuards();
        install("socket-relay.py", script("socket-relay.py"));
        install("patroni", script("patroni.sh"));
    }

    void installForCloudNativePg() throws IOException {
        installWithGuards();
        install("rewind.sh", script("rewind.sh"));
    }

    private void installWithGuards() throws IOException {
        install();
        for (Map.Entry<String, String> guard : GuardScripts.files().entrySet()) {
            install(guard.getKey(), guard.getValue());
        }
    }

    /** By a rename, because bash reads a script while it runs it. */
    private void install(String name, String script) throws IOException {
        Path next = Files.writeString(programs.resolve(name + ".next"), script);
        Files.setAttribute(next, "unix:mode", EXECUTABLE);
        Files.move(next, programs.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String script(String name) throws IOException {
        try (InputStream text = Launcher.class.getResourceAsStream("/agent/" + name)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** Empty if no watcher runs: no postmaster was started by the launcher, or its watcher is frozen. */
    Optional<Watched> watched() throws IOException {
        Path file = state().resolve("watcher");
        Matcher report = REPORT.matcher(Files.exists(file) ? Files.readString(file) : "");
        boolean alive = report.matches()
                && Deadline.now().minus(Deadline.ofTicks(report.group(2))).abs().compareTo(SILENT_AFTER) < 0;
        return alive
                ? Optional.of(new Watched(
                        Long.parseLong(report.group(1)),
                        report.group(3).equals("primary"),
                        Files.exists(state().resolve("promoting"))))
                : Optional.empty();
    }

    /** Whether it has ever started PostgreSQL in this Pod. */
    boolean launched() {
        return Files.exists(state().resolve("watcher"));
    }

    /** Whether a start or a promotion has waited for a deadline since the last call. One thread calls it. */
    boolean wantsDeadline() throws IOException {
        Path file = state().resolve("wanted");
        FileTime before = lastWanted;
        lastWanted = Files.exists(file) ? Files.getLastModifiedTime(file) : before;
        return !lastWanted.equals(before);
    }
}
