package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.Announcer;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecisionEventsTest {
    private static final FailoverDecision STAND_BY = new FailoverDecision.MarkStandby(5, Reason.FOLLOWING, "stands by");

    private final EstateState estate = GivenEstate.heard(Map.of());
    private final List<String> written = new ArrayList<>();
    private final DecisionEvents events = new DecisionEvents(new Announcer(null) {
        @Override
        public void normal(HasMetadata about, String reason, String message) {
            written.add("Normal " + message);
        }

        @Override
        public void warning(HasMetadata about, String reason, String message) {
            written.add("Warning " + message);
        }
    });

    @Test
    void a_planned_move_that_is_held_up_is_a_warning_soon_and_once() {
        estate.permitSeen(new Permit.Primary(5, Instant.EPOCH));

        heldUpAt(0, 14);
        assertEquals(List.of("Normal stands by"), written);

        heldUpAt(15, 16);
        assertEquals(List.of("Normal stands by", "Warning stands by: not yet"), written);
    }

    @Test
    void a_returning_city_waits_out_the_grace_without_a_warning() {
        estate.permitSeen(new Permit.Primary(4, Instant.EPOCH));
        long grace =
                estate.estate().timing().demotionGrace(estate.observation()).toSeconds();

        heldUpAt(0, grace + 14);
        assertEquals(List.of("Normal stands by"), written);

        heldUpAt(grace + 16);
        assertEquals(List.of("Normal stands by", "Warning stands by: not yet"), written);
    }

    private void heldUpAt(long... seconds) {
        for (long second : seconds) {
            events.tell(GivenEstate.policy(), estate, STAND_BY, Optional.of("not yet"), Instant.ofEpochSecond(second));
        }
    }
}
