package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.cli.Plugin;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.operator.DurationText;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Network partitions under a policy without optional fields: what they lose, and what happens when the fence is broken too. */
@Tag("slow")
class DefaultPartitionIT extends FaultScenario {
    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Test
    @Fault("partition-rpo")
    void with_the_default_policy_and_the_default_timeouts_of_patroni_a_partition_loses_no_more_than_the_rpo()
            throws Exception {

        timePatroni(30, 10, 10);
        try {
            running()
                    .until(
                            "the longer fence grace to be recorded",
                            PATIENCE,
                            () -> running()
                                    .policies()
                                    .record(old())
                                    .filter(last -> last.fenceGrace().toSeconds() > 30)
                                    .isPresent());

            var rpo = DurationText.parse(
                    "rpo", running().policies().specs().get(old()).rpo());

            faultBegins();
            lab().cutOff(old().name());
            var seen = replacement("partition-rpo-takeover", others().getLast());
            var ledger = Ledger.close(running()).since(begun());

            running()
                    .judges()
                    .tell(String.format(
                            Locale.ROOT,
                            "partition-rpo lost_s=%.1f rpo_s=%d lost_rows=%d first_write_s=%.1f",
                            Verdict.seconds(ledger.lostTime()),
                            rpo.toSeconds(),
                            ledger.lost().size(),
                            Verdict.seconds(seen.firstWrite())));
            assertTrue(ledger.lostTime().compareTo(rpo) <= 0, () -> "lost " + ledger.lostTime());
        } finally {
            running().settle();
            timePatroni(20, 2, 3);
        }
    }

    @Test
    @Fault("unfenced")
    void a_paused_patroni_that_is_cut_off_without_operators_is_replaced_only_when_a_human_confirms_its_stop()
            throws Exception {
        configure(old(), "{\"pause\": true}");
        running()
                .until(
                        "the quorum to know that the fence is broken",
                        PATIENCE,
                        () -> running()
                                .policies()
                                .record(old())
                                .filter(last -> !last.fenceWorks())
                                .isPresent());
        lab().operator(old().name()).kill();
        lab().cutOff(old().name());

        awaitDecision(others(), "FenceUnconfirmed");
        String command = "kubectl siaga confirm-stopped " + old();
        running()
                .until(
                        "an Incident to name the command",
                        PATIENCE,
                        () -> others().stream()
                                .flatMap(city -> new Incidents(lab()).in(city).stream())
                                .anyMatch(
                                        incident -> incident.getSpec().summary().contains(command)));
        awaitEpochStaysFor(Duration.ofSeconds(20));
        running().awaitWrites(List.of(old()), PATIENCE);

        // The last city in the policy's order is not the one that will be promoted.
        City asked = others().getLast();
        assertEquals(
                1,
                confirm(asked, others().getFirst(), others().getFirst().name()),
                "another city than the old primary");
        assertEquals(1, confirm(asked, old(), "yes"), "a wrong name");
        running()
                .estate()
                .members(old())
                .forEach(member -> lab().killPod(old().name(), Estate.NAMESPACE, member.pod()));
        faultBegins();
        assertEquals(0, confirm(asked, old(), old().name()));
        var seen = replacement("unfenced-takeover", asked);

        running().undoFaults();
        running().until("patronictl resume to be taken", PATIENCE, () -> resumes(old()));
        assertEquals(seen.primary(), running().settle());
        running()
                .judges()
                .tell(String.format(
                        Locale.ROOT,
                        "unfenced first_write_after_confirmation_s=%.1f",
                        Verdict.seconds(seen.firstWrite())));
    }

    private int confirm(City context, City city, String typed) {
        var screen = new PrintWriter(System.out, true);
        return Plugin.run(
                screen,
                screen,
                "confirm-stopped",
                city.name(),
                "--confirm",
                typed,
                "--kubeconfig",
                lab().city(context.name()).kubeconfig().toString(),
                "-n",
                Estate.NAMESPACE);
    }

    private boolean resumes(City city) throws InterruptedException {
        try {
            return PatroniRest.configure(running().estate().members(city).getFirst(), "{\"pause\": null}")
                            .statusCode()
                    == HttpURLConnection.HTTP_OK;
        } catch (IOException stillStarting) {
            return false;
        }
    }

    private void timePatroni(int ttl, int loopWait, int retryTimeout) throws Exception {
        for (City city : lab().everyCity()) {
            configure(
                    city,
                    "{\"ttl\": %d, \"loop_wait\": %d, \"retry_timeout\": %d}".formatted(ttl, loopWait, retryTimeout));
        }
    }
}
