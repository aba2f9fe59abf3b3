package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each way to break the protocol is caught by a history that holds every invariant when nothing is broken. */
class MutantsTest {
    @BeforeAll
    static void failovers_are_not_told_in_the_log() {
        java.util.logging.Logger.getLogger("dev.siaga").setLevel(java.util.logging.Level.OFF);
    }

    @ParameterizedTest
    @CsvSource({
        "SKIP_GRACE, 61, CITY_CUT_OFF POWER_CUT OPERATOR_CRASH",
        "FORGET_WAKE_UP, 1, ''",
        "RELEASE_BEFORE_FENCED, 1261, PATRONI_FREEZE POSTGRES_FREEZE API_DOWN API_SLOW SWITCHOVER OPERATOR_BLIND",
        "NO_SEAL, 2, API_SLOW CITY_CUT_OFF SWITCHOVER API_ANSWERS_LOST API_FREEZE",
        "NO_GUARD, 1, ''",
        "NO_LEADER_NAMED, 4, POWER_CUT CITY_CUT_OFF",
        "NO_MEMBER_CLONED, 17, LOG_SPOILT POWER_CUT SWITCHOVER",
        "NO_REPLICA_RESTARTED, 10, BALANCER_LATE",
        "NO_HOLDER_COMPARE, 5, ''",
        "FORGET_LINEAGE, 1, ''",
        "PERMIT_WITHOUT_MARGIN, 4, CITY_CUT_OFF CLOCK_JUMP",
        "STANDBY_BEFORE_RECOVERY, 772, SWITCHOVER API_SLOW",
        "SWITCH_BEFORE_CAUGHT_UP, 17, SWITCHOVER REPLICATION_STALL REPLICATION_CUT",
        "ONE_RECEIPT_TOO_FEW, 759, SWITCHOVER REPLICATION_STALL REPLICATION_CUT LINK_CUT",
        "KEEP_FORK, 18, ''",
        "FORGET_WINS, 8, POWER_CUT CITY_CUT_OFF CITY_UNHEARD REPLICATION_CUT CONTAINER_CRASH",
        "NO_PERMIT_COMPARE, 136, API_SLOW CITY_CUT_OFF SWITCHOVER API_ANSWERS_LOST",
        "SILENT_IS_GONE, 49, PATRONI_FREEZE CITY_CUT_OFF POSTGRES_FREEZE",
        "PERMIT_FROM_ANSWER, 1186, ETCD_ANSWERS_LATE CITY_CUT_OFF CLOCK_JUMP OPERATOR_FREEZE",
        "IGNORE_RECOVERY_POINT, 11, REPLICATION_CUT POWER_CUT CITY_CUT_OFF",
        "FORGET_SHORT_REIGNS, 27, SLOW_DATABASES POWER_CUT CITY_CUT_OFF POSTGRES_CRASH",
        "PROMOTING_IS_REPLICA, 357, REPLAY_HELD CITY_CUT_OFF",
        "NO_PROMOTION_HOOK, 177, REPLAY_HELD CITY_CUT_OFF OPERATOR_CRASH OPERATOR_WITHOUT_API"
    })
    void a_broken_protocol_is_caught(Mutant mutant, long seed, String faults) {
        List<Fault> kinds = faults.isEmpty() ? Fault.OF_THE_TESTS : Histories.faults(faults);

        assertEquals(
                Optional.empty(),
                History.play(seed, 3, Mutant.NONE, kinds, null).broken());
        assertTrue(History.play(seed, 3, mutant, kinds, null)
                .broken()
                .filter(Witness.Violation.class::isInstance)
                .isPresent());
    }
}
