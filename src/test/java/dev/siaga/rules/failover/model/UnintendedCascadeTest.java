package dev.siaga.rules.failover.model;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.Given;
import dev.siaga.simulation.Altered;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnintendedCascadeTest {
    private static final UnintendedCascade OF_BANDUNG =
            new UnintendedCascade("member-1", "bandung-0", Duration.ofMinutes(1), 0);

    @Test
    void theReplicaThatAnotherCityStreamsFromIsRestarted() {
        assertEquals(
                new FailoverDecision.Restart(
                        "member-1",
                        Reason.STREAMS_FROM_REPLICA,
                        "bandung streams from the replica member-1: restarting that one, so that it connects to the primary"),
                decision(primary(), OF_BANDUNG));
    }

    @ParameterizedTest
    @CsvSource({"0, 2, Serve", "0, 3, Restart", "1, 5, Serve", "1, 6, Restart", "64, 86400, Serve", "64, 98304, Restart"
    })
    void eachRestartWaitsTwiceAsLong(int restarts, long seconds, String action) {
        var detour = new UnintendedCascade("member-1", "bandung-0", Duration.ofSeconds(seconds), restarts);

        assertEquals(action, decision(primary(), detour).action());
    }

    @Test
    void aBackupMayStreamFromAReplica() {
        var backup = new UnintendedCascade("member-1", "barman_receive_wal", Duration.ofDays(1), 0);

        assertEquals("Serve", decision(primary(), backup).action());
    }

    @Test
    void itComesBeforeAPlannedMoveWhichNeedsThatStream() {
        assertEquals(
                "Restart",
                decision(primary().requested(BANDUNG, "move-1"), OF_BANDUNG).action());
    }

    @Test
    void aPausedPolicyStillHasItDoneButNeitherADryRunNorAPausedPatroni() {
        var paused =
                new Observation.Settings(Given.PATRONI, true, false, Optional.empty(), Duration.ZERO, Optional.empty());
        var seen = new Observation.Observed(Given.NOW, Given.primary().members(), Optional.of(paused), Duration.ZERO);

        assertEquals("Restart", decision(primary().paused(), OF_BANDUNG).action());
        assertEquals(Reason.DRY_RUN, decision(primary().dryRun(), OF_BANDUNG).reason());
        assertEquals("Serve", decision(primary().observation(seen), OF_BANDUNG).action());
    }

    private static Given primary() {
        return Given.in(JAKARTA)
                .heartbeat(Given.heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 1000)
                        .receiving(Optional.of("bandung-0"), Optional.empty()));
    }

    private static FailoverDecision decision(Given given, UnintendedCascade detour) {
        var streams = new Streams(
                Map.of(),
                Duration.ZERO,
                Set.of(),
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(detour),
                List.of(),
                Optional.empty());
        return FailoverDecider.decide(
                new Altered(given.snapshot()).with(streams).snapshot());
    }
}
