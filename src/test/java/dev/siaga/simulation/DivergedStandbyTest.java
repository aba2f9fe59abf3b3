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

    @Test
    void it_waits_also_while_the_primary_citys_fence_is_broken() {
        Histories.hold(3, Estate.Commits.WAIT_OR_DEGRADE, List.of(1555L), Histories.usualAnd(Fault.CITIES_CHANGED));
    }

    @Test
    void a_removed_city_waits_while_the_new_primary_may_still_count_it() {
        Histories.hold(
                3,
                Estate.Commits.WAIT,
                List.of(637L),
                Histories.faults(
                        "CITIES_CHANGED POWER_CUT CITY_CUT_OFF LINK_CUT REPLICATION_CUT QUORUM_SET_BACK QUORUM_WIPED SWITCHOVER OPERATOR_CRASH REPLICATION_STALL CITIES_CHANGED POWER_CUT"));
    }
}
