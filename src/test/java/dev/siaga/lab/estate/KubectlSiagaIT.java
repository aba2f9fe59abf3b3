package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Loss;
import dev.siaga.api.v1alpha1.Incident;
import dev.siaga.cli.Plugin;
import dev.siaga.lab.City;
import java.io.File;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The plugin's commands on three living cities: what it says is so, and what it asks for happens. */
@Tag("slow")
class KubectlSiagaIT extends FaultScenario {
    private static final Duration RPO = Duration.ofSeconds(10);

    private record Ran(int code, String out, String err) {}

    /** As a shell would have it in KUBECONFIG: a file for each city, each with a context of the city's name. */
    @BeforeAll
    void kubeconfigs() {
        System.setProperty(
                "kubeconfig",
                City.ALL.stream()
                        .map(city -> lab().city(city.name()).kubeconfig().toString())
                        .collect(Collectors.joining(File.pathSeparator)));
    }

    @Test
    @Order(1)
    @Fault("doctor")
    void the_doctor_finds_no_fault_in_the_estate_that_all_other_tests_trust() {
        for (City city : City.ALL) {
            Ran found = siaga("doctor", "--context", city.name());
            succeeded(found);
            assertTrue(found.out().contains("within lease.margin"), found.out());
        }
        Ran all = siaga("status", "--contexts");
        assertTrue(all.out().contains("all 3 that answered agree"), all.out() + all.err());
        running().judges().tell("doctor");
    }

    @Test
    @Order(2)
    @Fault("drill")
    void a_drill_moves_the_primary_there_and_back_and_is_on_record() throws Exception {
        running().until("a normal estate", PATIENCE, () -> City.ALL.stream().allMatch(this::seesItNormal));
        endIncidents();
        String to = others().getFirst().name();
        succeeded(siaga("drill", "--to", to, "--stay", "5s", "--contexts"));

        running().awaitWhole(old(), PATIENCE);
        assertEquals(2, moves());
        assertEquals(List.of(), lost(), "planned moves lose nothing");
        Incident exercise =
                client(old()).resources(Incident.class).inNamespace(Estate.NAMESPACE).list().getItems().stream()
                        .filter(incident -> incident.getSpec().title().startsWith("Exercise"))
                        .findFirst()
                        .orElseThrow();
        assertEquals(2, exercise.getSpec().updates().size());
        running()
                .until(
                        "the exercise to be closed",
                        PATIENCE,
                        () -> phase(exercise).equals("Closed"));
        running().judges().tell("drill moves=" + moves());
    }

    /** As those on call do in each city: a drill waits for that, and not all that other tests did ends by itself. */
    private void endIncidents() {
        for (City city : City.ALL) {
            openIn(city).forEach(incident -> {
                succeeded(siaga("incident", "ack", incident, "--context", city.name()));
                succeeded(siaga("incident", "mitigate", incident, "it is back", "--context", city.name()));
                succeeded(siaga("incident", "resolve", incident, "it was a test", "--context", city.name()));
            });
        }
        running()
                .until(
                        "the incidents to have ended",
                        PATIENCE,
                        () -> City.ALL.stream().allMatch(city -> openIn(city).isEmpty()));
    }

    private static void succeeded(Ran command) {
        assertEquals(0, command.code(), command.out() + command.err());
    }

    private List<String> openIn(City city) {
        return new Incidents(lab())
                .in(city).stream()
                        .filter(incident -> Incidents.phase(incident)
                                .filter(Set.of("Resolved", "PostmortemPending", "Closed", "Merged")::contains)
                                .isEmpty())
                        .map(incident -> incident.getMetadata().getName())
                        .toList();
    }

    private boolean seesItNormal(City city) {
        return status(city).filter(status -> "Normal".equals(status.level())).isPresent();
    }

    @Test
    @Order(3)
    @Fault("break-glass")
    void break_glass_ends_the_writes_of_a_city_and_another_writes_within_the_time_that_was_forecast() throws Exception {
        running().until("a forecast in " + old(), PATIENCE, () -> forecast() != null);
        Loss forecast = forecast();
        succeeded(siaga("explain", "--if-lost", old().name(), "--context", old().name()));
        Instant begun = Instant.now();

        Ran fenced = siaga(
                "fence", old().name(), "--confirm", old().name(), "--reason", "a test", "--context", old().name());

        var fault = new Blow(begun, Instant.now());
        succeeded(fenced);
        running()
                .until(
                        "another city to write",
                        Duration.ofSeconds(forecast.withinSeconds() + 30),
                        () -> running()
                                .estate()
                                .primary()
                                .filter(member -> !member.city().equals(old()))
                                .isPresent());
        City next = running().estate().awaitPrimary().city();
        assertNotEquals(old(), next);
        running()
                .judges()
                .tell("break-glass forecast=%s within_s=%d became=%s"
                        .formatted(forecast.primary(), forecast.withinSeconds(), next));
        succeeded(siaga("switchover", "--to", old().name(), "--no-wait", "--context", next.name()));
        running()
                .until(
                        "the request to wait for the barred city",
                        PATIENCE,
                        () -> status(next)
                                .filter(status ->
                                        status.lastDecision().message().contains("fenced by hand"))
                                .isPresent());

        succeeded(siaga("fence", old().name(), "--lift", "--context", old().name()));
        running().awaitWhole(old(), PATIENCE);
        Ledger.close(running()).verify(RPO, fault);
    }

    private Loss forecast() {
        return status(old()).stream()
                .flatMap(status -> Stream.ofNullable(status.ifLost()))
                .flatMap(List::stream)
                .filter(loss -> loss.city().equals(old().name()) && loss.primary() != null)
                .findFirst()
                .orElse(null);
    }

    private String phase(Incident incident) {
        Incident now = client(old()).resource(incident).get();
        return now.getStatus() == null ? "" : String.valueOf(now.getStatus().phase());
    }

    private static Ran siaga(String... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int code = Plugin.run(
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                Stream.concat(Stream.of(arguments), Stream.of("-n", Estate.NAMESPACE))
                        .toArray(String[]::new));
        System.out.printf("$ kubectl siaga %s%n%s%s", String.join(" ", arguments), out, err);
        return new Ran(code, out.toString(), err.toString());
    }
}
