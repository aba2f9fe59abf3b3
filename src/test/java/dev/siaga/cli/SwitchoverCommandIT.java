package dev.siaga.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.cli.CliCity.Ran;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A planned move is asked for at a real API server; what the operators would answer is written here. */
class SwitchoverCommandIT extends TwoCities {
    private static final String ENDED = "\"completedAt\": \"2026-11-20T11:00:57Z\", \"rtoSeconds\": 57";

    @Test
    void a_switchover_is_asked_for_where_the_primary_is_and_awaited() {
        var asked = ask();
        assertEquals("bandung", city.policy("jakarta").getSpec().switchover().to());
        assertNull(city.policy("bandung").getSpec().switchover());

        ends("bandung");

        Ran done = asked.join();
        assertEquals(0, done.code(), done.err());
        assertTrue(done.out().contains("bandung is primary under epoch 3"), done.out());
        assertRefused("the primary is bandung: name that city's context", "switchover", "--to", "surabaya");
    }

    @Test
    void one_that_was_given_up_is_not_waited_for() {
        var asked = ask();

        ends("jakarta");

        Ran done = asked.join();
        assertEquals(1, done.code());
        assertTrue(done.err().contains("the switchover to bandung was cancelled, and jakarta is primary"), done.err());
    }

    @Test
    void no_city_is_called_primary_until_clients_can_write_there() {
        var moved = ask();
        newestRow("\"to\": \"bandung\", \"reason\": \"SwitchedOver\"");
        ends("bandung");
        await().during(Duration.ofSeconds(3)).atMost(SOON).until(() -> !moved.isDone());
        assertRefused("bandung has the primary role, but isn't seen to accept writes", "switchover", "--to", "bandung");

        newestRow(ENDED);

        assertEquals(0, moved.join().code());
    }

    @Test
    void a_cancelled_one_is_waited_for_while_its_outage_lasts() {
        var asked = ask();
        newestRow("\"to\": \"jakarta\", \"reason\": \"SwitchoverCalledOff\"");
        ends("jakarta");
        await().during(Duration.ofSeconds(3)).atMost(SOON).until(() -> !asked.isDone());

        newestRow(ENDED);

        Ran done = asked.join();
        assertTrue(done.out().contains("cancelled: waiting until jakarta accepts writes"), done.out());
        assertTrue(done.err().contains("was cancelled, and jakarta is primary"), done.err());
    }

    @Test
    void what_a_stopped_operator_left_behind_begins_no_drill_and_promises_no_successor() {
        String outdated = "no operator has written here for 4h";
        lastSeen("\"%s\"".formatted(Instant.now().minus(Duration.ofHours(4)).truncatedTo(ChronoUnit.SECONDS)));
        try {
            assertRefused("context jakarta: " + outdated, "drill", "--to", "bandung", "--context", "jakarta,bandung");
            assertRefused(outdated, "explain", "--if-lost", "jakarta");
            assertTrue(city.run("explain").out().startsWith(outdated));
        } finally {
            lastSeen("null");
        }
        assertEquals(0, city.run("explain", "--if-lost", "jakarta").code());
    }

    private void lastSeen(String json) {
        city.client()
                .resources(CityCluster.class)
                .inNamespace("jakarta")
                .withName("jakarta")
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\": {\"lastSeen\": %s}}".formatted(json));
    }

    private CompletableFuture<Ran> ask() {
        var before = city.policy("jakarta").getSpec().switchover();
        var asked = CompletableFuture.supplyAsync(
                () -> city.run("switchover", "--to", "bandung", "--context", "bandung,jakarta"));
        await().atMost(SOON)
                .failFast(() -> assertNull(asked.getNow(null)))
                .until(() -> city.policy("jakarta").getSpec().switchover(), now -> now != null && !now.equals(before));
        return asked;
    }

    private void newestRow(String fields) {
        city.client()
                .resource(city.policy("jakarta"))
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"history\": [{\"epoch\": 3, %s}]}}".formatted(fields));
    }

    private void ends(String holder) {
        var policy = city.policy("jakarta");
        city.client()
                .resource(policy)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"holder\": \"%s\", \"phase\": \"%s\", \"switchoverId\": \"%s\"}}"
                                .formatted(
                                        holder,
                                        holder.equals("jakarta") ? "Primary" : "Standby",
                                        policy.getSpec().switchover().id()));
    }
}
