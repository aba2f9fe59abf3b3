package dev.siaga.incident;

import static dev.siaga.incident.OperatorProcess.soon;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.OperatorJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;

/** Records what an operator loads and links at its start, for those of the tests that follow: dozens of them start, six at once in a lab. */
@DisabledIfEnvironmentVariable(named = "SIAGA_NATIVE", matches = ".+", disabledReason = "only a JVM has such a cache")
class OperatorCacheIT {
    private static final Duration AT_WORK = Duration.ofSeconds(10);

    @TempDir
    private Path folder;

    @Test
    void an_operator_starts_from_what_an_earlier_one_had_loaded() throws Exception {
        Files.deleteIfExists(OperatorJar.CACHE);
        try (var city = new CityWithQuorum(folder)) {
            OperatorProcess operator = city.operator();
            double recorded = started(operator, city, "-XX:AOTCacheOutput=" + OperatorJar.CACHE);
            city.applyEstate();
            city.awaitQuorum("True");
            Thread.sleep(AT_WORK);
            operator.stop();
            assertTrue(Files.exists(OperatorJar.CACHE), operator::log);

            // Without "on" a JVM that can't use its cache would start as ever.
            double cached = started(operator, city, "-XX:AOTMode=on");
            System.out.println(
                    "RESULT name=operator-cache cpu_s=%.1f recording_cpu_s=%.1f".formatted(cached, recorded));
            assertTrue(cached < recorded, "a start from the cache took " + cached + " s");
        }
    }

    /** Returns what the processors gave it until it was ready, in seconds. */
    private static double started(OperatorProcess operator, CityWithQuorum city, String option) throws IOException {
        operator.start(
                Stream.concat(OperatorProcess.AS_IN_THE_LAB.stream(), Stream.of(option))
                        .toList(),
                city.settings());
        soon(() -> assertEquals(200, operator.status("GET", "/q/health/ready")));
        return operator.cpu().toMillis() / 1e3;
    }
}
