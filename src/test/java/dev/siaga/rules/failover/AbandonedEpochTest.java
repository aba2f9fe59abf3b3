package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Reason;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Jakarta's namespace is deleted, and its operator has given the key up just after a renewal. */
class AbandonedEpochTest {
    private static final EpochRecord LAST = Given.record(1, JAKARTA);

    @Test
    void the_others_wait_for_its_last_permit_and_the_grace() {
        Duration harmless = LAST.lease().plus(LAST.fenceGrace());

        assertEquals(Reason.AWAITING_FENCE, decidedAfter(harmless.minusMillis(1)));
        assertEquals(Reason.HOLDER_LOST, decidedAfter(harmless));
    }

    private static Reason decidedAfter(Duration time) {
        return Given.in(BANDUNG)
                .record(LAST.abandoned())
                .holderGone(time)
                .decision()
                .reason();
    }
}
