package dev.siaga.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.cli.CliCity.Ran;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A planned move is asked for at a real API server; what the operators would answer is written here. */
class SwitchoverCommandIT {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    private static Path folder;

    private static CliCity city;

    @BeforeAll
    static void start() throws IOException {
        city = CliCity.start(folder);
        city.estate("jakarta");
        city.estate("bandung");
    }

    @AfterAll
    static void stop() {
        city.close();
    }

    @BeforeEach
    void jakarta_is_primary() {
        city.status("jakarta", "jakarta", "Primary", "Normal");
        city.status("bandung", "jakarta", "Standby", "Normal");
    }

    @Test
    void a_switchover_is_asked_for_where_the_primary_is_and_awaited() {
        var asked = ask();
        assertEquals("bandung", city.policy("jakarta").getSpec().switchover().to());
        assertNull(city.policy("bandung").getSpec().switchover());

        ends("bandung");

        Ran done = asked.join();
        assertEquals(0, done.code(), done.err());
        assertTrue(done.out().contains("bandung is primary under epoch 3"), done.out());
        Ran again = city.run("switchover", "--to", "surabaya");
        assertEquals(1, again.code());
        assertTrue(again.err().contains("the primary is bandung: name that city's context"), again.err());
    }

    @Test
    void one_that_was_given_up_is_not_waited_for() {
        var asked = ask();

        ends("jakarta");

        Ran done = asked.join();
        assertEquals(1, done.code());
        assertTrue(done.err().contains("the move to bandung was given up, and jakarta is primary"), done.err());
    }

    private static CompletableFuture<Ran> ask() {
        var before = city.policy("jakarta").getSpec().switchover();
        var asked = CompletableFuture.supplyAsync(
                () -> city.run("switchover", "--to", "bandung", "--context", "bandung,jakarta"));
        await().atMost(SOON)
                .until(() -> city.policy("jakarta").getSpec().switchover(), now -> now != null && !now.equals(before));
        return asked;
    }

    private static void ends(String holder) {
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
