package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import dev.siaga.lab.maker.Maker;
import dev.siaga.lab.maker.MakersLog;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Databases that Percona's operator makes, whose whole Patroni configuration it writes again and again: a program of the lab does that in its place, as
 * {@link Maker} says. Siaga moves the primary by their resource, and nothing is undone.
 */
@Tag("slow")
class PerconaIT extends FaultScenario {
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
        MakersLog.ofPercona(lab().logs()).awaitRounds(2, PATIENCE);
        assertEquals(primary, running().settle());
    }
}
