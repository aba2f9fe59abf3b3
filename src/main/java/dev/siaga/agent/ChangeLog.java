package dev.siaga.agent;

import java.time.Instant;

/** Writes a line to the container's log when it differs from the one before. */
final class ChangeLog {
    private String last = "";

    synchronized void say(String line) {
        if (!line.equals(last)) {
            last = line;
            System.out.println(Instant.now() + " " + line);
        }
    }
}
