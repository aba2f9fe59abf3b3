package dev.siaga.lab.kubelet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;

/**
 * The address that each Pod got last, noted before any of its containers starts. The API server may tell it seconds
 * later, and a probe must not miss what a database does first.
 *
 * @param root the kubelet's folder
 */
public record GivenAddresses(Path root) {
    void note(String namespace, String pod, String ip) {
        var file = file(namespace, pod);
        try {
            Files.createDirectories(file.getParent());
            var part = Files.writeString(file.resolveSibling(file.getFileName() + ".part"), ip);
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Optional<String> of(String namespace, String pod) {
        try {
            return Optional.of(Files.readString(file(namespace, pod)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path file(String namespace, String pod) {
        return root.resolve("addresses").resolve(namespace + "_" + pod);
    }
}
