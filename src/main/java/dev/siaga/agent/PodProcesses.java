package dev.siaga.agent;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** The processes of the Pod. The agent sees them because the containers share their process namespace and their user. */
class PodProcesses {
    boolean isPostgres(long pid) {
        return read(pid, "comm").strip().equals("postgres");
    }

    /** What {@code ps} shows. */
    String title(long pid) {
        return read(pid, "cmdline");
    }

    /** Without a shared namespace the agent is the first process itself, and sees no other. */
    boolean shared() {
        return ProcessHandle.current().pid() != 1;
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), file), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return ""; // it has ended
        }
    }
}
