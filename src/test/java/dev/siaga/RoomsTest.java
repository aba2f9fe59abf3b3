package dev.siaga;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which room of the code may use which others. CONTRIBUTING.md says what each room is for. */
class RoomsTest {
    private static final Path SOURCES = Path.of("src/main/java/dev/siaga");

    /** Every room may use the rules' words and the kinds, but for the rules themselves. */
    private static final Map<String, String> MAY_USE = new TreeMap<>(Map.ofEntries(
            entry("rules", ""),
            entry("api", ""),
            entry("adapter", "rules"),
            entry("operator", "api adapter"),
            entry("estate", "rules api adapter operator"),
            entry("engine", "rules api adapter operator estate quorum"),
            entry("agent", "rules adapter operator"),
            entry("cloudnativepg", "rules adapter operator estate engine city"),
            entry("city", "rules api adapter operator estate engine"),
            entry("patroni", "rules api adapter operator estate engine city quorum"),
            entry("quorum", "rules api adapter operator estate"),
            entry("fence", "rules api adapter operator estate quorum"),
            entry("incident", "rules api adapter operator estate quorum"),
            entry("placement", "rules api operator estate engine city incident"),
            entry("traffic", "rules api adapter operator estate engine city"),
            entry("slo", "rules api adapter operator estate quorum incident"),
            entry("primacy", "rules api adapter operator estate engine city quorum fence incident traffic pooler"),
            entry("pooler", "rules api adapter operator estate city quorum traffic"),
            entry("slots", "rules adapter operator estate engine quorum"),
            entry("comparison", "rules adapter operator estate engine"),
            entry("citycluster", "rules api operator estate placement traffic"),
            entry("page", "rules api operator estate"),
            entry("cli", "rules api adapter operator estate city patroni cloudnativepg fence placement"),
            entry("app", "rules adapter operator estate primacy cli agent")));

    @Test
    void each_room_uses_only_those_that_the_table_names() {
        MAY_USE.forEach((room, others) -> {
            String[] allowed = Stream.concat(Stream.of(room), Arrays.stream(others.split(" ")))
                    .filter(name -> !name.isEmpty())
                    .map(RoomsTest::inside)
                    .toArray(String[]::new);
            noClasses()
                    .that()
                    .resideInAPackage(inside(room))
                    .should()
                    .dependOnClassesThat(resideInAPackage("dev.siaga..").and(not(resideInAnyPackage(allowed))))
                    .because("the room '" + room + "' may use only: " + others)
                    .check(Production.CLASSES);
        });
    }

    @Test
    void every_room_is_in_the_table() throws IOException {
        try (Stream<Path> rooms = Files.list(SOURCES)) {
            assertEquals(
                    MAY_USE.keySet(),
                    new TreeSet<>(
                            rooms.map(room -> room.getFileName().toString()).toList()));
        }
    }

    @Test
    void no_room_holds_more_than_a_quarter_of_the_code() throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        for (String room : MAY_USE.keySet()) {
            sizes.put(room, lines(SOURCES.resolve(room)));
        }
        long all = sizes.values().stream().mapToLong(Long::longValue).sum();
        List<String> large = sizes.entrySet().stream()
                .filter(room -> room.getValue() * 4 > all)
                .map(Map.Entry::getKey)
                .toList();
        assertTrue(large.isEmpty(), () -> large + " of " + sizes);
    }

    private static long lines(Path room) throws IOException {
        long lines = 0;
        try (Stream<Path> files = Files.walk(room).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                lines += Files.readAllLines(file).size();
            }
        }
        return lines;
    }

    private static String inside(String room) {
        return "dev.siaga." + room + "..";
    }
}
