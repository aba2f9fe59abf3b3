package dev.siaga;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The suites name their classes in words, as Quarkus has to load each in its own way: no compiler sees a wrong one. */
class SuitesTest {
    private static final Path TESTS = Path.of("src/test/java");
    private static final Path SUITES = Path.of("src/suites/java");
    private static final Pattern MEMBER = Pattern.compile("\"(dev\\.siaga\\.[A-Za-z.]+)\"");

    @Test
    void every_class_of_a_suite_is_there_and_in_no_other() throws IOException {
        List<String> members = members();

        assertTrue(members.size() > 10, members::toString);
        assertEquals(new HashSet<>(members).size(), members.size(), members::toString);
        for (String member : members) {
            assertTrue(Files.exists(TESTS.resolve(member.replace('.', '/') + ".java")), member);
        }
    }

    @Test
    void every_integration_test_runs_exactly_once() throws IOException {
        Stream<String> alone = Files.readAllLines(Path.of("src/suites/failsafe-includes.txt")).stream()
                .filter(line -> !line.startsWith("#") && !line.contains("*"));
        Stream<String> inSuites = members().stream().map(member -> member.replace('.', '/') + ".java");
        List<String> all = sources(TESTS).stream()
                .map(file -> TESTS.relativize(file).toString())
                .filter(file -> file.endsWith("IT.java"))
                .sorted()
                .toList();

        assertEquals(
                all,
                Stream.concat(alone, inSuites).sorted().toList(),
                "name it in a suite, or in failsafe-includes.txt");
    }

    private static List<String> members() throws IOException {
        List<String> members = new ArrayList<>();
        for (Path suite : sources(SUITES)) {
            MEMBER.matcher(Files.readString(suite)).results().forEach(found -> members.add(found.group(1)));
        }
        return members;
    }

    private static List<Path> sources(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
