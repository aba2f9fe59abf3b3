package dev.siaga.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A running PostgreSQL, as its {@code postmaster.pid} describes it.
 *
 * @param status starting, ready, standby or stopping; empty text in the first moment
 * @param reachable false for the server that runs during a bootstrap or before a rewind, which no client can reach
 */
record Postmaster(long pid, String status, boolean reachable) {
    private static final int LISTEN_ADDRESS = 5;
    private static final int STATUS = 7;

    /** The file outlives a crash, and its number may be another program's by now. */
    static Optional<Postmaster> of(Path data, PodProcesses processes) {
        try {
            List<String> lines = Files.readAllLines(data.resolve("postmaster.pid"), StandardCharsets.ISO_8859_1);
            var found = new Postmaster(
                    Long.parseLong(line(lines, 0)),
                    line(lines, STATUS),
                    !List.of("", "127.0.0.1").contains(line(lines, LISTEN_ADDRESS)));
            return Optional.of(found).filter(_ -> processes.isPostgres(found.pid()));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    boolean stopping() {
        return status.equals("stopping");
    }

    private static String line(List<String> lines, int number) {
        return number < lines.size() ? lines.get(number).strip() : "";
    }
}
