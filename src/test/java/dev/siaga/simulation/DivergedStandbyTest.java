package dev.siaga.simulation;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Histories in which a standby with diverged WAL could confirm a commit. {@link TwoCitiesTest} has the plain case. */
class DivergedStandbyTest {
    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        Logger.getLogger("dev.siaga").setLevel(Level.OFF);
    }

    @Test
    void it_waits_also_before_the_record_has_the_new_timeline() {
        Histories.hold(
                3,
                Estate.Commits.WAIT,
                List.of(585L),
                Histories.faults("CITY_CUT_OFF POWER_CUT CONTAINER_CRASH SWITCHOVER CITY_UNHEARD REPLICATION_CUT"));
    }
}
