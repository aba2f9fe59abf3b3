package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.siaga.lab.City;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Who takes over and who must not: what a human has forbidden, and a candidate that lost too much. */
@Tag("slow")
class SuccessionIT extends FaultScenario {
    private static final Duration COOL_DOWN_LEFT = Duration.ofSeconds(16);

    @Test
    @Order(1)
    @Fault("dry-run-then-paused")
    void a_dry_run_and_a_pause_say_what_they_would_have_done_and_promote_nobody() {
        patchPolicy("{\"dryRun\": true}");
        lab().cutOff(old().name());
        awaitRefrained("DryRun", "dry run; would have: Contend");

        patchPolicy("{\"dryRun\": false, \"paused\": true}");
        awaitRefrained("Paused", "paused; would have: Contend");

        var released = Instant.now();
        patchPolicy("{\"paused\": false}");
        var primary = takenOver("dry-run-then-paused");
        System.out.printf(
                "RESULT name=released first_write_s=%.1f%n",
                running().awaitRecovery(released, others().getLast(), PATIENCE).toMillis() / 1000.0);

        lab().healAll();
        patchPolicy("{\"dryRun\": false, \"paused\": false}");
        assertEquals(primary, running().settle());
        assertEquals(epochBefore() + 1, running().policies().epoch());
    }

    @Test
    @Order(2)
    @Fault("automatic-failback")
    void an_automatic_failback_waits_for_the_cool_down_and_loses_nothing() throws Exception {
        var preferred = others().getFirst();
        patchPolicy("""
                {"preferredPrimary": "%s", "failback": "Automatic", "coolDown": "%ds"}""".formatted(preferred, age().plus(COOL_DOWN_LEFT).toSeconds()));

        awaitNothingMovesFor(COOL_DOWN_LEFT.minusSeconds(8));
        running().awaitWhole(preferred, PATIENCE);
        tell("automatic-failback");
        assertEquals(List.of(), lost());
        assertEquals(epochBefore() + 1, running().policies().epoch());
        patchPolicy("{\"preferredPrimary\": \"jakarta\", \"failback\": \"Manual\", \"coolDown\": \"10m\"}");
    }

    @Test
    @Order(3)
    @Fault("old-primary-returns")
    void a_primary_that_returns_before_anybody_was_promoted_takes_its_primacy_back_and_loses_nothing()
            throws Exception {
        holdFarBehind(() -> lab().cutOff(old().name()));

        lab().healAll();
        running().awaitWrites(List.of(old()), PATIENCE);
        mendStreams(old());
        assertEquals(old(), running().settle());
        assertEquals(epochBefore() + 1, running().policies().epoch(), "nobody else won an epoch");
        tell("old-primary-returns");
        assertEquals(List.of(), lost());
    }

    @Test
    @Order(4)
    @Fault("rpo-promote")
    void candidates_behind_the_recovery_point_are_promoted_only_when_the_policy_says_so() throws Exception {
        holdFarBehind(() -> lab().cutOff(old().name()));
        awaitEpochStaysFor(Duration.ofSeconds(8));

        patchPolicy("{\"onRpoBreach\": \"Promote\"}");
        var primary = takenOver("rpo-promote");
        running().judges().tell("rpo-promote lost_rows=" + lost().size());

        lab().healAll();
        patchPolicy("{\"onRpoBreach\": \"Hold\"}");
        assertEquals(primary, running().settle());
        mendStreams(old());
    }

    @Test
    @Order(5)
    @Fault("cities-changed")
    void neither_a_city_that_does_not_exist_nor_another_order_of_the_cities_moves_anything() {
        var refusal = assertThrows(
                KubernetesClientException.class, () -> patchPolicy("{\"cities\": [\"jakarta\", \"bandung\"]}"));
        assertTrue(refusal.getMessage().contains("cities"), refusal.getMessage());
        patchPolicy("{\"cities\": [\"jakarta\", \"bandung\", \"surabaya\", \"semarang\", \"medan\"]}");
        awaitNothingMovesFor(Duration.ofSeconds(10));
        patchPolicy("{\"cities\": [\"surabaya\", \"bandung\", \"jakarta\"]}");
        awaitNothingMovesFor(Duration.ofSeconds(10));
        assertUnnoticed();
        patchPolicy("{\"cities\": [\"jakarta\", \"bandung\", \"surabaya\"]}");
        tell("cities-changed");
    }

    /** What the quorum stores about the estate under a name; an empty document when there is nothing. */
    private JsonNode document(City asked, String name) {
        var text = lab().quorum().etcdctl(asked.name(), "get", "--print-value-only", "/siaga/orders/orders/" + name);
        try {
            return new ObjectMapper().readTree(text.isEmpty() ? "{}" : text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitRefrained(String reason, String message) {
        running()
                .until(
                        "a survivor to say what it would have done",
                        PATIENCE,
                        () -> others().stream()
                                .filter(city -> decides(city, reason) && announces(city, reason))
                                .anyMatch(city -> status(city)
                                        .orElseThrow()
                                        .lastDecision()
                                        .message()
                                        .startsWith(message)));
        awaitEpochStaysFor(Duration.ofSeconds(6));
        assertTrue(running().estate().primary().isEmpty(), "nobody was promoted");
    }

    /** For how long the present holder has held primacy. */
    private Duration age() {
        var since = Instant.parse(document(old(), "epoch").path("since").asText());
        return Duration.between(since, Instant.now());
    }

    /**
     * Both standbys fall further behind than the recovery point allows, then the primary's city is lost, and nobody
     * takes over.
     */
    private void holdFarBehind(Runnable loss) throws SQLException {
        breakStreams(old());
        running()
                .until(
                        "both standbys to be behind the recovery point",
                        PATIENCE,
                        () -> others().stream()
                                .allMatch(city -> running().estate().position(city)
                                        < document(city, "epoch").path("floor").asLong()));
        faultBegins();
        loss.run();
        running()
                .until(
                        "both survivors to hold",
                        PATIENCE,
                        () -> others().stream()
                                .allMatch(city -> decides(city, "RecoveryPointExceeded")
                                        && announces(city, "RecoveryPointExceeded")));
        others().forEach(city ->
                assertEquals("Siaga 1", status(city).orElseThrow().level()));
        assertTrue(running().estate().primary().isEmpty(), "nobody was promoted");
    }

    /** The address that other cities stream from leads nowhere, and who streams through it is thrown out. */
    private void breakStreams(City city) throws SQLException {
        running().estate().pointStreams(city, "nobody");
        assertNotEquals(
                "0",
                Superuser.ask(
                        running().estate().awaitPrimary(),
                        "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_replication WHERE strpos(application_name, '%s') = 0"
                                .formatted(city)));
    }

    private void mendStreams(City city) {
        running().estate().pointStreams(city, "primary");
    }
}
