package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.cli.Plugin;
import dev.siaga.lab.City;
import dev.siaga.lab.Layout;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nothing stops a primary whose Patroni is paused and has no fencing agent, so a failover waits for a human. */
@Tag("slow")
class UnfencedIT extends FaultScenario {
    @Override
    Layout layout() {
        return super.layout().withDefaultPolicy();
    }

    @Override
    Maker maker() {
        return Maker.WITHOUT_AGENTS;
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
}
