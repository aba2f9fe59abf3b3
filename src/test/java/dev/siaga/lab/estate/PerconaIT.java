package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.lab.City;
import dev.siaga.lab.maker.Maker;
import dev.siaga.lab.maker.MakersLog;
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
    }

    /** The estate is whole with this primary, and is still when every operator has written again. */
    private void staysWith(City primary) {
        assertEquals(primary, running().settle());
        MakersLog.ofPercona(lab().logs()).awaitRounds(2, PATIENCE);
        assertEquals(primary, running().settle());
    }
}
