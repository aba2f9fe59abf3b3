package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The names by which {@code make fault} plays scenarios. */
class FaultsTest {
    private static final List<Path> SOURCES = Stream.of("src/test/java", "src/lab/java")
            .map(root -> Path.of(root, FaultsTest.class.getPackageName().replace('.', '/')))
            .toList();

    /** What a class keeps that has brought several cities up. */
    private static final Set<Class<?>> ESTATES = Set.of(RunningEstate.class, ServedEstate.class, Theatre.class);

    @Test
    void names_are_unique_and_can_be_typed() {
        var names = Faults.all().stream().map(Faults::name).toList();

        assertEquals(names.stream().distinct().toList(), names);
        assertEquals(
                List.of(),
                names.stream()
                        .filter(name -> !name.matches("[a-z0-9]+(-[a-z0-9]+)*"))
                        .toList());
    }

    @Test
    void every_scenario_of_a_class_that_plays_faults_has_a_name() {
        var nameless = Faults.endToEndTests().stream()
                .filter(FaultsTest::playsFaults)
                .flatMap(test -> Arrays.stream(test.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Test.class) && !method.isAnnotationPresent(Fault.class))
                .map(Method::toString)
                .toList();

        assertEquals(List.of(), nameless);
    }

    @Test
    void every_scenario_prints_a_result_of_its_name() throws IOException {
        var named = Pattern.compile("(?:\"|RESULT name=)([a-z0-9-]+)(?=[ \"])")
                .matcher(sources())
                .results()
                .collect(Collectors.groupingBy(found -> found.group(1), Collectors.counting()));
        var silent = Faults.all().stream()
                .map(Faults::name)
                .filter(name -> named.getOrDefault(name, 0L) < 2) // one is the annotation
                .toList();

        assertEquals(List.of(), silent);
    }

    @Test
    void a_name_that_does_not_exist_is_answered_with_those_most_like_it() {
        assertEquals("power-cut", Faults.like("powercut").getFirst());
        assertTrue(Faults.like("frozen-member").contains("frozen-members"));
        assertTrue(Faults.named("powercut").isEmpty());
    }

    @Test
    void the_result_is_kept_back_and_everything_else_is_passed_on() {
        var screen = new ByteArrayOutputStream();
        var told = new ResultLast(new PrintStream(screen, true, StandardCharsets.UTF_8), "cut-off");
        try (var out = new PrintStream(told, true, StandardCharsets.UTF_8)) {
            out.printf("before%nRESULT name=cut-off-loss lost_rows=%d%n", 3);
            out.println("RESULT name=cut-off first_write_s=20.0 dual_writer_ms=0");
            out.println("after: Jakarta – whole");
        }

        assertEquals(
                List.of("before", "RESULT name=cut-off-loss lost_rows=3", "after: Jakarta – whole"),
                screen.toString(StandardCharsets.UTF_8).lines().toList());
        assertEquals(
                "RESULT name=cut-off first_write_s=20.0 dual_writer_ms=0",
                told.result().orElseThrow());
    }

    private static boolean playsFaults(Class<?> test) {
        return Stream.<Class<?>>iterate(test, Objects::nonNull, Class::getSuperclass)
                .flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .anyMatch(field -> ESTATES.contains(field.getType()));
    }

    private static String sources() throws IOException {
        var text = new StringBuilder();
        for (Path folder : SOURCES) {
            try (var files = Files.list(folder)) {
                text.append(files.map(FaultsTest::read).collect(Collectors.joining()));
            }
        }
        return text.toString();
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
