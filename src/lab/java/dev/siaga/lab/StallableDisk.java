package dev.siaga.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A folder whose every read and write can hang, as on a network disk that has stopped answering. It is a FUSE mount over
 * the folder itself, whose server is stopped. Unlike a frozen file system, it leaves nothing behind when the lab is killed.
 */
public final class StallableDisk implements AutoCloseable {
    private final Path folder;
    private final Process server;

    public StallableDisk(Path folder) {
        this.folder = folder;
        try {
            server = new ProcessBuilder("bindfs", "-f", "-o", "nonempty", folder.toString(), folder.toString())
                    .inheritIO()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Patience.until(
                "the disk to be mounted",
                Duration.ofSeconds(30),
                () -> Command.run("stat", "-f", "-c", "%T", folder.toString()).startsWith("fuse"));
    }

    public void stall() {
        Command.run("kill", "-STOP", Long.toString(server.pid()));
    }

    public void resume() {
        Command.run("kill", "-CONT", Long.toString(server.pid()));
    }

    @Override
    public void close() {
        server.destroyForcibly().onExit().join();
        Command.attempt(List.of("umount", "--lazy", folder.toString()));
    }
}
