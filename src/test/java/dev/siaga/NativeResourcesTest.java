package dev.siaga;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A jar has every resource. A native executable has only those that application.properties names. */
class NativeResourcesTest {
    private static final Path BUILT = Path.of("target/classes");

    /** Quarkus reads these while it builds, and keeps what it needs of them. */
    private static final List<String> OF_THE_BUILD = List.of(
            "**.class",
            "application.properties",
            "{templates,messages}/*",
            "META-INF/{resources,native-image}/**",
            "META-INF/services/io.smallrye.config.*");

    @Test
    void every_resource_is_in_the_executable() throws IOException {
        List<PathMatcher> known = Stream.concat(OF_THE_BUILD.stream(), included())
                .map(glob -> FileSystems.getDefault().getPathMatcher("glob:" + glob))
                .toList();
        try (Stream<Path> files = Files.walk(BUILT)) {
            assertEquals(
                    List.of(),
                    files.filter(Files::isRegularFile)
                            .map(BUILT::relativize)
                            .filter(file -> known.stream().noneMatch(glob -> glob.matches(file)))
                            .toList(),
                    "add these to quarkus.native.resources.includes");
        }
    }

    private static Stream<String> included() throws IOException {
        var settings = new Properties();
        try (Reader text = Files.newBufferedReader(BUILT.resolve("application.properties"))) {
            settings.load(text);
        }
        return Stream.of(
                settings.getProperty("quarkus.native.resources.includes").split(","));
    }
}
