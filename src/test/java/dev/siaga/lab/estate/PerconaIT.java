package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.lab.City;
import dev.siaga.lab.maker.Maker;
import dev.siaga.lab.maker.MakersLog;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Databases that Percona's operator makes, whose whole Patroni configuration it writes again and again. Siaga moves the primary by their resource, and nothing is undone.
 */
@Tag("slow")
class PerconaIT extends FaultScenario {
    private static final String REFUSED = "standby would stop its writes";

    @Override
    Maker maker() {
        return Maker.named("percona");
    }

    @Test
    @Order(1)
    @Fault("percona-power-cut")
    void a_city_that_loses_power_is_replaced_and_rejoins() {
        lab().powerCut(old().name());

        var primary = takenOver("percona-power-cut");

        lab().restore(old().name());
        staysWith(primary);
    }

    @Test
    @Order(2)
    @Fault("percona-switchover")
    void a_planned_move_loses_no_row_and_stays() throws Exception {
        var to = others().getFirst();
        running().policies().askToMove(to, "planned");

        running().awaitWhole(to, PATIENCE);
        staysWith(to);
        assertEquals(List.of(), lost());
        tell("percona-switchover");
        running().policies().withdrawMove();
        awaitCertificatesTold();
    }

    @Test
    @Order(3)
    @Fault("percona-first-manifest")
    void the_first_manifest_of_a_promoted_city_does_not_demote_it() {
        if (old().equals(City.JAKARTA)) {
            running().bringPrimary(City.BANDUNG, PATIENCE);
            running().policies().withdrawMove();
        }
        var primary = running().settle();
        var since = Instant.now();
        long refusals = log().lines(REFUSED);

        patch(primary, "{\"spec\": {\"standby\": {\"enabled\": true}}}");
        running().until("the fence to refuse their operator", PATIENCE, () -> log().lines(REFUSED) > refusals);
        patch(primary, "{\"spec\": {\"standby\": {\"enabled\": false}}}");

        staysWith(primary);
        assertTrue(longestOutage(since).toSeconds() < 4, () -> "writes stopped for " + longestOutage(since));
        running().judges().tell("percona-first-manifest");
    }

    @Test
    @Order(4)
    @Fault("percona-cloned")
    void a_city_without_data_asks_a_human_and_is_cloned_when_its_resource_is_made_again() {
        var city = others().getFirst();
        kubectl(
                city,
                "delete",
                "persistentvolumeclaims,pods",
                "--selector=postgres-operator.crunchydata.com/data=postgres");
        running()
                .until(
                        "the remedy in the status",
                        PATIENCE,
                        () -> Serialization.asJson(status(city).orElseThrow())
                                .contains("make this city's resource again"));

        kubectl(city, "delete", "perconapgcluster", Estate.SCOPE, "--cascade=foreground");
        kubectl(city, "delete", "persistentvolumeclaims", "--selector=postgres-operator.crunchydata.com/data=postgres");
        new CityDatabase(running(), city).install(old());

        staysWith(old());
        assertNothingMoved();
        tell("percona-cloned");
    }

    private void patch(City city, String change) {
        kubectl(city, "patch", "perconapgcluster", Estate.SCOPE, "--type=merge", "--patch=" + change);
    }

    private void kubectl(City city, String... words) {
        new CityDatabase(running(), city).kubectl(words);
    }

    private MakersLog log() {
        return MakersLog.ofPercona(lab().logs());
    }

    /** Only here Patroni has certificates. */
    private void awaitCertificatesTold() {
        var operator = client(old())
                .pods()
                .inNamespace(OperatorInstall.NAMESPACE)
                .list()
                .getItems()
                .getFirst();
        var metrics = URI.create(
                "http://%s:8080/q/metrics".formatted(operator.getStatus().getPodIP()));
        List<String> rows = running().estate().members(old()).stream()
                .map(member -> "siaga_certificate_not_after_timestamp_seconds{certificate=\"patroni\",member=\"%s\""
                        .formatted(member.pod()))
                .toList();

        running().until("the metrics " + rows, PATIENCE, () -> {
            try (var text = metrics.toURL().openStream()) {
                return rows.stream().allMatch(new String(text.readAllBytes(), StandardCharsets.UTF_8)::contains);
            }
        });
    }

    /** The estate is whole with this primary, and is still when every operator has written again. */
    private void staysWith(City primary) {
        assertEquals(primary, running().settle());
        for (City city : City.ALL) {
            long before = log().rounds(city);
            // Their operator writes whenever its resource changes.
            kubectl(city, "annotate", "--overwrite", "postgrescluster", Estate.SCOPE, "lab=" + before);
            running().until("their operator to write in " + city, PATIENCE, () -> log().rounds(city) > before);
        }
        assertEquals(primary, running().settle());
    }
}
