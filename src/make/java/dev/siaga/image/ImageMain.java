package dev.siaga.image;

import dev.siaga.lab.OperatorJar;
import dev.siaga.lab.OperatorProgram;
import dev.siaga.lab.Program;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Tools;
import java.io.File;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code make image}: the operator's image, as an OCI archive, with the AOT cache that is recorded in it first. A cache is kept by the digest of the files that it was recorded
 * with, so that an image of the same parts is the same to the byte.
 *
 * <p>Arguments: the folder to work in, the base, version, revision, time of the revision (seconds since 1970), and {@code yes} or {@code no} for the cache; or
 * in its place a native executable, which needs none.
 */
public final class ImageMain {
    private static final Path APPLICATION = Path.of("target/quarkus-app");
    private static final Path FOLDER = Tools.repository().resolve("target/image");
    private static final String HOME = "https://placeholder.example.org/siaga";

    private ImageMain() {}

    public static void main(String[] arguments) {
        Program.end(() -> {
            Instant created = Instant.ofEpochSecond(Long.parseLong(arguments[4]));
            Map<String, String> labels = labels(arguments[2], arguments[3], created);
            Path folder = Path.of(arguments[0]).toAbsolutePath();
            switch (arguments[5]) {
                case "yes", "no" ->
                    make(
                            folder,
                            "siaga.tar",
                            new ImagePlan(arguments[1], APPLICATION, labels, created),
                            arguments[5].equals("yes"));
                case String executable ->
                    make(
                            folder,
                            "siaga-native.tar",
                            new ImagePlan(arguments[1], Path.of(executable), labels, created),
                            false);
            }
            return true;
        });
    }

    /**
     * The image that the lab runs, as an archive. It has the executable that {@code SIAGA_NATIVE} names, or else the jars
     * with their AOT cache. Without the cache, the JVMs of three cities start so slowly on two cores that permits expire.
     * The recording needs a sandbox in which no city runs.
     */
    public static synchronized Path ofThisBuild() {
        Optional<Path> executable = OperatorProgram.chosen().executable();
        File built = executable.orElse(OperatorJar.FILE).toFile();
        List<Path> archives = (executable.isPresent() ? Stream.of("lab-native.tar") : Stream.of("siaga.tar", "lab.tar"))
                .map(FOLDER::resolve)
                .toList();
        return archives.stream()
                .filter(archive -> archive.toFile().lastModified() > built.lastModified())
                .findFirst()
                .orElseGet(() -> forLab(
                        executable.orElse(OperatorJar.FILE.getParent()), archives.getLast(), executable.isEmpty()));
    }

    /** The image of any build's jars or executable, without an AOT cache. */
    public static Path of(Path application, Path archive) {
        return forLab(application, archive, false);
    }

    private static Path forLab(Path application, Path archive, boolean cached) {
        String base = FOLDER.resolve(Files.isRegularFile(application) ? "native-base" : "base")
                .toString();
        var plan = new ImagePlan(base, application, Map.of(), Instant.EPOCH);
        // Several labs may start at once.
        try (var file = FileChannel.open(FOLDER.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            Path part = archive.resolveSibling("part.tar");
            write(FOLDER, part, plan, cached);
            return Files.move(part, archive, StandardCopyOption.ATOMIC_MOVE);
        } catch (Exception e) {
            throw new IllegalStateException("the image of " + application + " can't be made: " + e.getMessage(), e);
        }
    }

    private static void make(Path folder, String name, ImagePlan plan, boolean cached) throws Exception {
        Path archive = folder.resolve(name);
        String digest = write(folder, archive, plan, cached);
        System.out.printf(
                "RESULT name=image file=%s mib=%d cache=%s digest=%s%n",
                Path.of("").toAbsolutePath().relativize(archive), Files.size(archive) >> 20, cached, digest);
    }

    private static String write(Path folder, Path archive, ImagePlan plan, boolean cached) throws Exception {
        Path layers = Files.createDirectories(folder.resolve("layers"));
        return plan.write(archive, layers, cached ? Optional.of(cache(folder, plan.bare(), layers)) : Optional.empty());
    }

    private static Path cache(Path folder, ImagePlan bare, Path layers) throws Exception {
        Path recorded = folder.resolve("recorded.tar");
        String digest = bare.write(recorded, layers, Optional.empty());
        Path cache = folder.resolve("caches").resolve(digest.replace("sha256:", "") + ".aot");
        if (!Files.exists(cache)) {
            Path work = folder.resolve("recording");
            UnpackedImage.run("rm", "-rf", work.toString());
            CacheRecording.record(recorded, cache, work, Progress.printing());
        }
        return cache;
    }

    private static Map<String, String> labels(String version, String revision, Instant created) {
        return Map.ofEntries(
                Map.entry("org.opencontainers.image.title", "Siaga"),
                Map.entry(
                        "org.opencontainers.image.description",
                        "Automatic, fenced failover of a PostgreSQL estate between Kubernetes clusters"),
                Map.entry("org.opencontainers.image.version", version),
                Map.entry("org.opencontainers.image.revision", revision),
                Map.entry("org.opencontainers.image.created", created.toString()),
                Map.entry("org.opencontainers.image.source", HOME),
                Map.entry("org.opencontainers.image.url", HOME),
                Map.entry("org.opencontainers.image.documentation", HOME + "/blob/v" + version + "/README.md"),
                Map.entry("org.opencontainers.image.vendor", "siaga.dev"),
                Map.entry("org.opencontainers.image.licenses", "Apache-2.0"));
    }
}
