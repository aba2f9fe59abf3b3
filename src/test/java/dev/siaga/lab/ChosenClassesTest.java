package dev.siaga.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What tools/sandbox/bin/java leaves of the classes that Failsafe has found. */
class ChosenClassesTest {
    private static final String SUITE = "dev.siaga.together.ServedIT";
    private static final String OF_THE_SUITE = "dev.siaga.lab.estate.ScenariosIT";
    private static final String ANOTHER = "dev.siaga.lab.LabIT";

    @TempDir
    private Path folder;

    @Test
    void a_suite_that_is_asked_for_runs_also_beside_other_classes() throws IOException {
        assertEquals(List.of(SUITE), left("ServedIT", SUITE));
        assertEquals(List.of(SUITE, ANOTHER), left("LabIT,ServedIT", ANOTHER, SUITE));
        assertEquals(List.of(SUITE), left("Served*", SUITE));
    }

    @Test
    void else_it_runs_in_place_of_its_classes_and_not_without_them() throws IOException {
        assertEquals(List.of(SUITE, ANOTHER), left("", ANOTHER, OF_THE_SUITE, SUITE));
        assertEquals(List.of(ANOTHER), left("", ANOTHER, SUITE));
        assertEquals(List.of(ANOTHER), left("null", ANOTHER, SUITE));
    }

    /** The list is there already, so the JVM that would make it only tells its version. */
    private List<String> left(String asked, String... found) throws IOException {
        Path list = Files.write(folder.resolve("found"), List.of(found));
        Files.writeString(folder.resolve("settings"), "discoverTestsOutputFile=" + list + "\n");
        Command.run(List.of(
                "env",
                "SIAGA_JDK=" + System.getProperty("java.home"),
                "SIAGA_ASKED=" + asked,
                "tools/sandbox/bin/java",
                "-version",
                folder.toString(),
                "settings"));
        return Files.readAllLines(list);
    }
}
