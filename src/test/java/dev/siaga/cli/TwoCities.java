package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.cli.CliCity.Ran;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One estate in the contexts jakarta and bandung. Before each test Jakarta is primary, and all is well. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoCities {
    static final Duration SOON = Duration.ofSeconds(90);

    CliCity city;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        city = CliCity.start(folder);
        city.estate("jakarta");
        city.estate("bandung");
    }

    @AfterAll
    void stop() {
        city.close();
    }

    @BeforeEach
    void allIsWell() {
        city.status("jakarta", "jakarta", "Primary", "Normal");
        city.status("bandung", "jakarta", "Standby", "Normal");
    }

    void assertRefused(String why, String... arguments) {
        Ran ran = city.run(arguments);
        assertEquals(1, ran.code(), ran.out());
        assertTrue(ran.err().startsWith("error: ") && ran.err().contains(why), ran.err());
    }
}
