package dev.siaga.lab.estate;

import static org.awaitility.Awaitility.await;

import dev.siaga.lab.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * How many bytes of log a dead primary wrote that the city which took over never had. Read from the dead city's disk, so that it
 * counts what no beacon told.
 */
final class Divergence {

    private static final Pattern REDO = Pattern.compile("REDO location: +([0-9A-F]+/[0-9A-F]+)");
    private static final Pattern TIMELINE = Pattern.compile("checkpoint's TimeLineID: +([0-9]+)");
    private static final Pattern END = Pattern.compile("at ([0-9A-F]+/[0-9A-F]+)(?!.* at [0-9A-F]+/)");

    private Divergence() {}

    /** The folder of a member's data on this machine. Asked while the city's API still answers. */
    static Path dataFolder(RunningEstate running, DatabaseMember member) {
        var client = running.lab().city(member.city().name()).client();
        var data = running.estate().maker().data(member.pod());
        var claim = client.persistentVolumeClaims()
                .inNamespace(Estate.NAMESPACE)
                .withName(data.claim())
                .get();
        return running.lab()
                .city(member.city().name())
                .volume(claim.getSpec().getVolumeName())
                .resolve(data.folder());
    }

    /** Bytes from the fork, where the new primary's timeline begins, to the end of the log on a dead primary's disk. */
    static long bytes(Path deadData, DatabaseMember newPrimary) throws IOException, InterruptedException {
        var programs = programsOf(deadData);
        var control = run(programs.resolve("pg_controldata").toString(), deadData.toString());
        var timeline = Long.parseLong(first(TIMELINE, control));
        var dump = run(
                programs.resolve("pg_waldump").toString(),
                "--path=" + wal(deadData),
                "--timeline=" + timeline,
                "--start=" + first(REDO, control),
                "--stats");
        var end = position(first(END, dump.lines().reduce("", (before, line) -> line)));
        return Math.max(0, end - fork(timeline, newPrimary));
    }

    /** Whether these data were rewound, and not cloned, when they last began a recovery from a backup's label. */
    static boolean rewound(Path data) throws IOException {
        Path label = data.resolve("backup_label.old");
        return Files.exists(label) && Files.readString(label).contains("BACKUP METHOD: pg_rewind");
    }

    /** With Percona's operator it is a link to a folder beside the data, by its path in the container. */
    private static Path wal(Path data) throws IOException {
        Path wal = data.resolve("pg_wal");
        return Files.isSymbolicLink(wal)
                ? data.resolveSibling(Files.readSymbolicLink(wal).getFileName())
                : wal;
    }

    /** Zalando's databases may have another version than the lab's own. */
    private static Path programsOf(Path data) throws IOException {
        return Tools.postgres(Files.readString(data.resolve("PG_VERSION")).strip());
    }

    /** By the new primary's history file. CloudNativePG restarts that primary soon after its promotion. */
    private static long fork(long timeline, DatabaseMember newPrimary) {
        var line = Pattern.compile("(?m)^" + timeline + "\\t(\\S+)");
        var newest =
                "SELECT pg_read_file('pg_wal/' || max(name)) FROM pg_ls_dir('pg_wal') name WHERE name LIKE '%.history'";
        return position(first(
                line,
                await("the history of " + newPrimary.pod())
                        .ignoreExceptions()
                        .pollInterval(Duration.ofMillis(500))
                        .atMost(Duration.ofSeconds(30))
                        .until(
                                () -> Superuser.ask(newPrimary, newest),
                                history -> line.matcher(history).find())));
    }

    private static String first(Pattern pattern, String text) {
        var found = pattern.matcher(text);
        if (!found.find()) {
            throw new IllegalStateException("no " + pattern + " in: " + text);
        }
        return found.group(1);
    }

    private static long position(String text) {
        var halves = text.split("/");
        return (Long.parseLong(halves[0], 16) << 32) + Long.parseLong(halves[1], 16);
    }

    private static String run(String... command) throws IOException, InterruptedException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output.strip();
    }
}
