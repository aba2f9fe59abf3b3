package dev.siaga.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The image of a native executable, here with a small program of the JDK in its place: it has what such a one loads, and no JVM. */
class NativeImageIT {
    private static final Path BASE = Path.of("target/image/native-base");
    private static final Path PROGRAM = Path.of(System.getProperty("java.home"), "lib", "jspawnhelper");

    @TempDir
    private static Path folder;

    @Test
    void a_program_that_needs_the_c_library_and_zlib_runs_in_it() throws Exception {
        assertTrue(Files.exists(BASE.resolve("made-of")), "run tools/image-base native, as make test does");
        Path archive = folder.resolve("image.tar");
        new ImagePlan(BASE.toString(), PROGRAM, Map.of(), Instant.EPOCH)
                .write(archive, folder.resolve("layers"), Optional.empty());
        UnpackedImage image = UnpackedImage.of(archive, folder.resolve("unpacked"));

        assertEquals(
                List.of("/opt/siaga/siaga", "-XX:MaximumHeapSizePercent=25", "-XX:+ExitOnOutOfMemoryError"),
                image.entrypoint());
        assertFalse(Files.exists(image.root().resolve("opt/java")));
        String said = said(image, List.of(loader(image), "--preload", "libz.so.1", "/opt/siaga/siaga"));
        assertTrue(said.contains("not for general use"), said);
        assertFalse(said.contains("libz"), said);
    }

    /** It says which library it lacks. */
    private static String loader(UnpackedImage image) throws IOException {
        try (Stream<Path> files = Files.walk(image.root())) {
            return files.filter(file -> file.getFileName().toString().startsWith("ld-linux"))
                    .map(file -> "/" + image.root().relativize(file))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String said(UnpackedImage image, List<String> command) throws Exception {
        Path log = folder.resolve("said.log");
        Deployed alone = new Deployed(Map.of(), Map.of(), folder);
        try (Container program = Container.start(image, alone, command, log)) {
            return program.awaitEnd();
        }
    }
}
