package dev.siaga.fence;

import static dev.siaga.fence.GuardedCity.ALLOWED;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.dice.Tries;
import dev.siaga.fence.GuardedCity.Lock;
import dev.siaga.lab.Tools;
import dev.siaga.rules.failover.model.Permit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever Patroni's configuration looks like: the API server of a city without primacy takes it when Patroni would stand by, and not otherwise. */
class ConfigurationAdmissionIT {
    private static final String STANDBY = "a city without primacy may not leave standby";
    private static final Path CASES = Path.of("src/test/resources/primacy");
    private static final int TEXTS = 3000;
    private static final String LINE = "hostssl all all 10.1.2.0/24 md5 # {[ %08d";
    private static final Map<String, String> FOLLOWS = Map.of("host", "10.10.254.10");

    @TempDir
    private static Path folder;

    private static GuardedCity city;

    @BeforeAll
    static void guard() {
        city = GuardedCity.start(folder);
        assertEquals(Optional.empty(), city.guard().ensure(city.estate()));
    }

    @BeforeEach
    void standBy() {
        city.permit(new Permit.Standby(1));
        city.awaitVerdict(STANDBY, Lock.ENDPOINTS, Map.of("config", "{}"));
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @ParameterizedTest
    @EnumSource
    void anyCityMayStayStandby(Lock lock) {
        assertVerdicts(ALLOWED, lock, "stays-standby");
    }

    @ParameterizedTest
    @EnumSource
    void onlyWithPrimacyACityLeavesStandby(Lock lock) {
        assertVerdicts(STANDBY, lock, "leaves-standby");

        holdPrimacy(lock);

        assertVerdicts(ALLOWED, lock, "leaves-standby");
    }

    @ParameterizedTest
    @EnumSource
    void aCityThatHandsPrimacyOverBecomesAStandbyAndStaysOne(Lock lock) {
        Permit.Primary permit = holdPrimacy(lock);

        city.permit(permit.handing(Optional.of(Instant.now())));

        city.awaitVerdict(STANDBY, lock, Map.of("config", "{}"));
        assertVerdicts(ALLOWED, lock, "stays-standby");
        city.assertVerdict(ALLOWED, lock, GuardedCity.renewal(Instant.now()));
    }

    /** As by an operator or a GitOps tool that writes what it has read before the city won. */
    @ParameterizedTest
    @EnumSource
    void aCityWithPrimacyIsPutOnStandbyByAPlannedMoveAlone(Lock lock) {
        Permit.Primary permit = holdPrimacy(lock);
        var leads = lock.object(GuardedCity.metadata("orders-db-config", Map.of("config", "{\"ttl\":20}")));
        var follows = Map.of("config", "{\"standby_cluster\":{\"host\":\"10.10.254.10\"}}");
        var stored = city.admin().resource(leads).create();
        try {
            GuardedCity.assertVerdict("this city holds primacy", city.updated(stored, follows));
            GuardedCity.assertVerdict(ALLOWED, city.updated(stored, Map.of("config", "{\"standby_cluster\":null}")));

            city.permit(permit.handing(Optional.of(Instant.now())));

            city.awaitVerdict(STANDBY, lock, Map.of("config", "{}"));
            GuardedCity.assertVerdict(ALLOWED, city.updated(stored, follows));
        } finally {
            city.admin().resource(stored).delete();
        }
    }

    /** As patronictl resume does. */
    @ParameterizedTest
    @EnumSource
    void anOldPrimaryCityMayBeRepairedButNotInitializedOrTakenOutOfStandby(Lock lock) {
        Permit.Primary permit = holdPrimacy(lock);
        var paused = city.admin()
                .resource(lock.object(
                        GuardedCity.metadata("paused-config", Map.of("config", "{\"pause\":true}", "initialize", "7"))))
                .create();
        var standby = city.admin()
                .resource(lock.object(GuardedCity.metadata(
                        "standby-config", Map.of("config", "{\"\\u0073tandby_cluster\":{\"host\":\"a\"}}"))))
                .create();
        try {
            city.permit(new Permit.Primary(permit.epoch(), permit.until(), true));
            city.awaitVerdict(STANDBY, lock, Map.of("config", "{}"));

            GuardedCity.assertVerdict(ALLOWED, city.updated(paused, Map.of("config", "{}")));
            GuardedCity.assertVerdict(STANDBY, city.updated(paused, Map.of("initialize", "")));
            GuardedCity.assertVerdict(STANDBY, city.updated(standby, Map.of("config", "{}")));
        } finally {
            Stream.of(paused, standby)
                    .forEach(stored -> city.admin().resource(stored).delete());
        }
    }

    /** Who is right about a configuration is Patroni, so it is asked. */
    @ParameterizedTest
    @CsvSource({"stays-standby, True", "leaves-standby, False"})
    void patroniReadsTheCasesAsTheirFoldersSay(String cases, String standby) throws IOException {
        var command = new ArrayList<>(List.of(
                Tools.installed().patroni().resolve("bin/python").toString(),
                CASES.resolve("read.py").toString()));
        cases(cases).forEach(file -> command.add(file.toString()));

        Process patroni = new ProcessBuilder(command).redirectErrorStream(true).start();

        assertEquals(
                cases(cases).stream().map(file -> file + " " + standby).toList(),
                patroni.inputReader().lines().toList());
    }

    @Test
    void ofAnyTextItSaysWhatPatroniWouldMakeOfIt() {
        var standingBy = new AtomicInteger();
        Tries.of(TEXTS, dice -> {
            GeneratedConfiguration config = GeneratedConfiguration.of(dice);
            String verdict = city.verdict(Lock.ENDPOINTS, Map.of("config", config.text()));
            if (!config.standsBy()) {
                assertTrue(verdict.contains(STANDBY), () -> config.text() + "\n" + verdict);
            } else if (config.isPlain()) {
                standingBy.incrementAndGet();
                assertEquals(ALLOWED, verdict, config::text);
            }
        });
        assertTrue(standingBy.get() > TEXTS / 100, () -> "too few stand by: " + standingBy);
    }

    /** All annotations together may have 256 KiB. */
    @ParameterizedTest
    @ValueSource(ints = {0, 30_000, 60_000, 100_000, 250_000, 260_000})
    void itsSizeDoesNotMatter(int size) throws IOException {
        String standing = configuration(size, Map.of("standby_cluster", FOLLOWS));
        String leaving = configuration(size, Map.of("tags", Map.of("standby_cluster", FOLLOWS)));

        city.assertVerdict(ALLOWED, Lock.ENDPOINTS, Map.of("config", standing));
        city.assertVerdict(ALLOWED, Lock.CONFIG_MAP, Map.of("config", standing));
        city.assertVerdict(STANDBY, Lock.ENDPOINTS, Map.of("config", leaving));
    }

    @Test
    void whatHasTooManyPartsIsRefusedWithTheRemedy() throws IOException {
        String slots = "{" + "\"a\":{\"type\":\"physical\"},".repeat(1000) + "\"standby_cluster\":{\"host\":\"x\"}}";

        city.assertVerdict("at most 4000 words", Lock.ENDPOINTS, Map.of("config", slots));
    }

    private static Permit.Primary holdPrimacy(Lock lock) {
        var permit = new Permit.Primary(11, Instant.now().plusSeconds(60));
        city.permit(permit);
        city.awaitVerdict(ALLOWED, lock, Map.of("config", "{}"));
        return permit;
    }

    private static void assertVerdicts(String expected, Lock lock, String cases) {
        assertAll(cases(cases).stream().map(file -> () -> city.assertVerdict(expected, lock, config(file))));
    }

    private static List<Path> cases(String folder) {
        try (Stream<Path> files = Files.list(CASES.resolve(folder))) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, String> config(Path file) throws IOException {
        return Map.of("config", Files.readString(file).stripTrailing());
    }

    /** As Patroni writes it, with as many lines of {@code pg_hba} as make it that long. */
    private static String configuration(int size, Map<String, ?> last) throws IOException {
        List<String> lines = IntStream.range(
                        0, size / "'%s',".formatted(LINE.formatted(0)).length())
                .mapToObj(LINE::formatted)
                .toList();
        var first = Map.of("ttl", 20, "postgresql", Map.of("use_pg_rewind", true, "pg_hba", lines));
        ObjectMapper json = new ObjectMapper();
        return json.writeValueAsString(first).replaceFirst("}$", ",")
                + json.writeValueAsString(last).substring(1);
    }
}
