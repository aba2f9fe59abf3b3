package dev.siaga.lab.estate;

import static java.time.temporal.ChronoUnit.SECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.lab.City;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Progress;
import dev.siaga.lab.client.Attempt;
import dev.siaga.lab.maker.Maker;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * What every fault has in common: a whole estate before each scenario, and afterwards the same two questions: did
 * two cities ever accept writes at once, and did the estate heal by itself?
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(OrderAnnotation.class)
@ExtendWith({FaultScenario.ToldAtOnce.class, LentEstate.Lender.class})
@Tag("lab")
abstract class FaultScenario {
    /** Generous: how fast a failover is, is judged elsewhere. */
    static final Duration PATIENCE = Duration.ofSeconds(120);

    /** Scenarios move the primary so often that it becomes up to eight times as long. */
    static final Duration DOWN_AFTER = Duration.ofSeconds(3);

    private static final Duration UNNOTICED = Duration.ofSeconds(4);

    /** Those of each city's databases, which can be filled. */
    private static final Map<City, String> DISKS = City.ALL.stream().collect(Collectors.toMap(city -> city, _ -> "2g"));

    private RunningEstate running;
    private Narrator narrator;
    private Progress progress;
    private City old;
    private Instant begun;
    private Instant fault;
    private long epoch;
    private int handovers;
    private Runnable restorePolicy = () -> {};

    @BeforeAll
    void up(LentEstate estates) throws Exception {
        progress = Progress.printing();
        running = estates.lend(getClass().getSimpleName(), layout(), maker(), progress);
        narrator = new Narrator(running, progress);
    }

    Layout layout() {
        return Layout.THREE.with(DISKS).withOperators(operators());
    }

    /**
     * Replicas of Siaga in each city. Two only where a scenario is about them: a start of one takes the processors for
     * seconds.
     */
    int operators() {
        return 1;
    }

    /** Who makes the databases. */
    Maker maker() {
        return Maker.MANIFESTS;
    }

    /** How long every city may take to write again. */
    Duration toHeal() {
        return PATIENCE;
    }

    @AfterAll
    void down() {
        if (narrator != null) {
            narrator.close();
        }
    }

    @BeforeEach
    void whole(TestInfo scenario) {
        old = running.settle();
        KeptCopies.remove(lab());
        if (!maker().equals(Maker.WITHOUT_AGENTS)) {
            new FenceWatch(running).awaitSound(old);
        }

        running.awaitWrites(lab().everyCity(), toHeal());
        epoch = running.policies().epoch();
        handovers = running.judges().probe().handovers().size();
        progress.say("SCENARIO " + scenario.getDisplayName() + "; " + old + " is primary under epoch " + epoch);
        begun = Instant.now();
        fault = begun;
    }

    @AfterEach
    void converges_and_never_had_two_writers(TestInfo scenario) {
        running.verifyHealed(toHeal());
        restorePolicy.run();
        restorePolicy = () -> {};
        assertEquals(List.of(), lab().linesOfSiaga("is denied by the quorum"));
        progress.say("HEALED " + scenario.getDisplayName());
    }

    RunningEstate running() {
        return running;
    }

    Lab lab() {
        return running.lab();
    }

    /** The city that was primary when the scenario began. */
    City old() {
        return old;
    }

    Instant begun() {
        return begun;
    }

    /** The fault comes now: what a scenario did until here was preparation, and a takeover is counted from here. */
    void faultBegins() {
        fault = Instant.now();
    }

    long epochBefore() {
        return epoch;
    }

    KubernetesClient client(City city) {
        return lab().city(city.name()).client();
    }

    /** A city whose database is down gives primacy up after {@link #DOWN_AFTER}, until this scenario ends. */
    void giveUpSoon() {
        var usual = running.policies().specs();
        restorePolicy = () -> running.policies().restore(usual);
        patchPolicy("{\"databaseDownAfter\": \"%ds\"}".formatted(DOWN_AFTER.toSeconds()));
    }

    String configure(City city, String change) throws Exception {
        return running.estate().configure(city, change);
    }

    /** Changes the policy alike in every city with power. */
    void patchPolicy(String spec) {
        running.policies().change("{\"spec\": %s}".formatted(spec));
    }

    /** Changes the policy in one city, the others being yet to follow. */
    void patchPolicy(City city, String spec) {
        running.policies().change(city, "{\"spec\": %s}".formatted(spec));
    }

    Optional<FailoverPolicyStatus> status(City city) {
        return running.policies().status(city);
    }

    /** Whether a city decided for this reason last, as its policy's status says. */
    boolean decides(City city, String reason) {
        return status(city)
                .map(FailoverPolicyStatus::lastDecision)
                .filter(decision -> decision.reason().equals(reason))
                .isPresent();
    }

    void awaitDecision(List<City> cities, String reason) {
        running.until(
                cities + " to say " + reason, PATIENCE, () -> cities.stream().allMatch(c -> decides(c, reason)));
    }

    /** Whether a city has told this in an Event about the policy since the scenario began. */
    boolean announces(City city, String reason) {
        return client(city).v1().events().inNamespace(Estate.NAMESPACE).list().getItems().stream()
                .filter(event -> event.getReason().equals(reason))
                .anyMatch(event -> !Instant.parse(event.getLastTimestamp()).isBefore(begun.truncatedTo(SECONDS)));
    }

    List<City> others() {
        return lab().everyCity().stream().filter(city -> !city.equals(old)).toList();
    }

    void awaitWritersLed(City city, String address) {
        running.until(
                "the writers of " + city + " to be led to " + address,
                PATIENCE,
                () -> running.estate().led(city, "orders-rw").equals(List.of(address)));
    }

    /** Nobody wins an epoch for a while, whether anybody can write or not. */
    void awaitEpochStaysFor(Duration time) {
        await("the epoch stays")
                .pollInterval(Duration.ofMillis(500))
                .during(time)
                .atMost(time.plus(PATIENCE))
                .until(() -> running.policies().epoch() == epoch);
    }

    /** The city's own client goes on writing for a while, in the same city under the same epoch. */
    void awaitNothingMovesFor(Duration time) {
        Patience.throughout(time, Duration.ofSeconds(1), this::assertNothingMoved);
        assertEquals(old, running.estate().awaitPrimary().city());
    }

    void assertNothingMoved() {
        assertEquals(
                epoch,
                running.policies().epoch(),
                () -> "the epoch: " + running.policies().summary());
        assertEquals(0, moves(), "moves of the primary");
    }

    /** How often the primary moved from city to city in this scenario. */
    int moves() {
        return running.judges().probe().handovers().size() - handovers;
    }

    /** Rows acknowledged since the scenario began that the primary doesn't hold. */
    List<Attempt> lost() throws SQLException {
        return Ledger.close(running).lost().stream()
                .filter(row -> !row.doneBefore(begun))
                .toList();
    }

    /** The longest time in this scenario for which the writer of the city that was primary was told nothing. */
    Duration outage() {
        return running.judges().journal(old).since(begun).longestOutage();
    }

    /** The longest time for which any city's writer was told nothing since an instant. */
    Duration longestOutage(Instant since) {
        return lab().everyCity().stream()
                .map(city -> running.judges().journal(city).since(since).longestOutage())
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    void assertUnnoticed() {
        assertTrue(
                outage().compareTo(UNNOTICED) < 0, () -> "the writer of " + old + " was told nothing for " + outage());
    }

    /** Waits until another city accepts writes; the probes must have seen the old one stop before that. Returns the new primary. */
    City takenOver(String scenario) {
        return takenOver(scenario, others().getLast());
    }

    /** The same, as the writer of one city felt it. */
    City takenOver(String scenario, City witness) {
        return replacement(scenario, witness).primary();
    }

    /** The same, with all that was seen of it. */
    Replacement replacement(String scenario, City witness) {
        var seen = Replacement.await(running, old, fault, witness, PATIENCE);
        running.judges()
                .tell("%s first_write_s=%.1f no_writer_ms=%d primary=%s"
                        .formatted(
                                scenario,
                                seen.firstWrite().toMillis() / 1000.0,
                                seen.handover().gapMillis(),
                                seen.primary()));
        return seen;
    }

    /** Prints the outage. */
    void tell(String scenario) {
        System.out.printf(
                "RESULT name=%s outage_s=%.1f dual_writer_ms=%d%n",
                scenario, outage().toMillis() / 1000.0, running.judges().probe().dualWriterMillis());
    }

    /** A report comes only when the whole class has run. */
    static final class ToldAtOnce implements TestExecutionExceptionHandler {
        @Override
        public void handleTestExecutionException(ExtensionContext scenario, Throwable failure) throws Throwable {
            failure.printStackTrace(System.out);
            throw failure;
        }
    }
}
