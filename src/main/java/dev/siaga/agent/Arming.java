package dev.siaga.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Remembers over a restart of the agent that Siaga doesn't manage this instance. The file says "disarmed", and not
 * "armed", so that an agent which has lost it, or has never had an answer, stops a primary.
 */
final class Arming {
    private final Path disarmed;
    private final Permission permission;
    private final ChangeLog failures = new ChangeLog();

    Arming(Path folder, Permission permission) {
        this.disarmed = folder.resolve("disarmed");
        this.permission = permission;
        permission.armed(!Files.exists(disarmed));
    }

    /** @throws IOException if a restart would disarm the agent again */
    void arm() throws IOException {
        permission.armed(true);
        if (Files.exists(disarmed)) {
            Files.delete(disarmed);
        }
    }

    void disarm() {
        permission.armed(false);
        try {
            if (!Files.exists(disarmed)) {
                Files.createFile(disarmed);
            }
        } catch (IOException e) {
            failures.say(
                    "After a restart the agent is armed until the API server answers: repeat kubectl siaga init --cluster-patch (%s)"
                            .formatted(e));
        }
    }
}
