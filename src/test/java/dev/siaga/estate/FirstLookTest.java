package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.Permit;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstLookTest {
    private final TurnedClock clock = new TurnedClock();
    private final EstateRuntime estate = GivenEstate.at(clock);

    @ParameterizedTest
    @CsvSource({"false,true,true", "true,false,true", "true,true,false"})
    void it_is_awaited_until_the_quorum_the_permit_and_the_members_are_all_known(
            boolean quorum, boolean permit, boolean members) {
        learns(quorum, permit, members);
        assertTrue(FirstLook.isAwaited(estate));

        learns(!quorum, !permit, !members);
        assertFalse(FirstLook.isAwaited(estate));
    }

    @Test
    void a_quorum_that_was_asked_in_vain_is_told_at_once() {
        learns(false, true, true);

        GivenEstate.silent(estate, "connection refused");

        assertFalse(FirstLook.isAwaited(estate));
    }

    @Test
    void what_never_gets_known_is_not_awaited_for_ever() {
        clock.passes(Duration.ofSeconds(14));
        assertTrue(FirstLook.isAwaited(estate));

        clock.passes(Duration.ofSeconds(1));
        assertFalse(FirstLook.isAwaited(estate));
    }

    private void learns(boolean quorum, boolean permit, boolean members) {
        if (quorum) {
            GivenEstate.hears(estate, Map.of());
        }
        if (permit) {
            estate.permitLearned(new Permit.Absent());
        }
        if (members) {
            estate.observed(GivenEstate.look(clock.now(), true));
        }
    }
}
