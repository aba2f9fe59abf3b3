package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.quorum.MembersFinding;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.level.DebouncedAlertLevel;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LevelStatusTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    /** Incidents take the level from there: each change of it is a line of their timelines. */
    @Test
    void statusHasTheLevelThatIsToldAndNotEveryOneThatIsSeen() {
        EstateState estate = GivenEstate.heard(Map.of());
        GivenEstate.silent(estate, "connection refused");
        var told = new AlertLevel(SiagaLevel.SIAGA_2, List.of("jakarta sends no heartbeat"));
        estate.levelReported(DebouncedAlertLevel.at(told, NOON));

        FailoverPolicyStatus status = status(estate);

        assertEquals("Siaga 2", status.level());
        assertEquals(told.reasons(), status.levelReasons());
        assertEquals("Siaga 2", status.levelHistory().getFirst().level());
    }

    private static FailoverPolicyStatus status(EstateState estate) {
        var seen = estate.snapshot(NOON);
        return PolicyStatusFactory.of(
                GivenEstate.policy(),
                estate,
                seen,
                FailoverDecider.evaluate(seen),
                Optional.empty(),
                MembersFinding.NOT_ASKED,
                _ -> List.of(),
                _ -> new MoveHistory.Links(Optional.empty(), Optional.empty()));
    }
}
