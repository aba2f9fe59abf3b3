package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each way to break the protocol is caught by a history that holds every invariant when nothing is broken. The
 * launcher makes up for some of them, so those are played without the agents.
 */
class MutantsTest {
    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        java.util.logging.Logger.getLogger("dev.siaga").setLevel(java.util.logging.Level.OFF);
    }

    @ParameterizedTest
    @CsvSource({
        "FORGET_WAKE_UP, 1, PATRONI, ''",
        "NO_SEAL, 1, PATRONI, API_SLOW CITY_CUT_OFF SWITCHOVER API_ANSWERS_LOST API_FREEZE",
        "NO_GUARD, 5, PATRONI, ''",
        "NO_LEADER_NAMED, 13, PATRONI, POWER_CUT CITY_CUT_OFF",
        "NO_MEMBER_CLONED, 22, PATRONI, LOG_SPOILT POWER_CUT SWITCHOVER",
        "NO_REPLICA_RESTARTED, 1, PATRONI, BALANCER_LATE",
        "NO_HOLDER_COMPARE, 13, PATRONI, ''",
        "FORGET_LINEAGE, 1, PATRONI, ''",
        "PERMIT_WITHOUT_MARGIN, 10, PATRONI, CITY_CUT_OFF CLOCK_JUMP",
        "STANDBY_BEFORE_RECOVERY, 772, PATRONI_WITHOUT_AGENT, SWITCHOVER API_SLOW",
        "SWITCH_BEFORE_CAUGHT_UP, 31, PATRONI, SWITCHOVER REPLICATION_STALL REPLICATION_CUT",
        "ONE_RECEIPT_TOO_FEW, 365, PATRONI, SWITCHOVER REPLICATION_STALL REPLICATION_CUT LINK_CUT",
        "KEEP_FORK, 117, PATRONI, ''",
        "FORGET_WINS, 35, PATRONI, POWER_CUT CITY_CUT_OFF CITY_UNHEARD REPLICATION_CUT CONTAINER_CRASH",
        "NO_PERMIT_COMPARE, 136, PATRONI_WITHOUT_AGENT, API_SLOW CITY_CUT_OFF SWITCHOVER API_ANSWERS_LOST",
        "SILENT_IS_GONE, 49, PATRONI_WITHOUT_AGENT, PATRONI_FREEZE CITY_CUT_OFF POSTGRES_FREEZE",
        "IGNORE_RECOVERY_POINT, 30, PATRONI, REPLICATION_CUT POWER_CUT CITY_CUT_OFF",
        "FORGET_SHORT_REIGNS, 35, PATRONI, SLOW_DATABASES POWER_CUT CITY_CUT_OFF POSTGRES_CRASH",
        "PROMOTING_IS_REPLICA, 35, PATRONI_WITHOUT_AGENT, REPLAY_HELD REPLAY_HELD POWER_CUT"
    })
    void a_broken_protocol_is_caught(Mutant mutant, long seed, SimEngine engine, String faults) {
        List<Fault> kinds = faults.isEmpty() ? Fault.OF_THE_TESTS : Histories.faults(faults);

        assertEquals(
                Optional.empty(),
                History.play(seed, new SimEstate(seed, 3, Estate.Commits.ALONE, engine, Mutant.NONE, null), kinds)
                        .broken());
        assertTrue(History.play(seed, new SimEstate(seed, 3, Estate.Commits.ALONE, engine, mutant, null), kinds)
                .broken()
                .filter(Witness.Violation.class::isInstance)
                .isPresent());
    }
}
