package dev.siaga.rules.failover.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StalledOperatorTest {
    private static final Permit ENDED = new Permit.Primary(1, Given.NOW.minus(Given.GRACE));

    @Test
    void a_member_whose_answer_was_missed_in_a_stall_keeps_its_pod() {
        assertEquals(List.of("a"), Fence.podsToDelete(ENDED, silent(false), Given.NOW, Given.TIMING));
        assertEquals(List.of(), Fence.podsToDelete(ENDED, silent(true), Given.NOW, Given.TIMING));
    }

    @Test
    void that_does_not_make_its_city_count_as_fenced() {
        assertFalse(Fence.closed(ENDED, silent(true), Given.NOW, Given.TIMING));
    }

    private static Observation silent(boolean operatorStalled) {
        return new Observation.Observed(
                Given.NOW,
                List.of(new Member.Silent("a", "timed out", Instant.EPOCH, operatorStalled)),
                Optional.empty(),
                Duration.ZERO);
    }
}
