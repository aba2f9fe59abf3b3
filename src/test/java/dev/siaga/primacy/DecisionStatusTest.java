package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.FailoverPolicyStatus.Decision;
import dev.siaga.rules.failover.model.FailoverDecision.Hold;
import dev.siaga.rules.failover.model.Reason;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DecisionStatusTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final String LATER = "2026-11-20T12:01:00Z";

    private static Decision after(Optional<Decision> before, String message, Optional<String> obstacle) {
        Instant now = before.isPresent() ? Instant.parse(LATER) : NOON;
        return DecisionStatus.of(before, new Hold(Reason.SWITCHOVER_WAITS, message), obstacle, now);
    }

    @Test
    void whatASwitchoverWaitsForIsToldAnewWhenItChanges() {
        var before = after(Optional.empty(), "bandung is not a running standby", Optional.empty());

        var now = after(Optional.of(before), "bandung may not be promoted: it is barred by hand", Optional.empty());

        assertEquals("bandung may not be promoted: it is barred by hand", now.message());
        assertEquals(NOON.toString(), now.since(), "it has waited since then");
    }

    @Test
    void whatIsOnlyCountedOnLeavesTheStatusAsItIs() {
        var told = after(Optional.empty(), "it has certainly stopped in 10.4 s", Optional.empty());

        assertEquals(told, after(Optional.of(told), "it has certainly stopped in 9.9 s", Optional.empty()));
    }

    @Test
    void anObstacleThatIsGoneIsToldNoMore() {
        var obstructed = after(Optional.empty(), "following", Optional.of("Patroni refused"));

        assertEquals("following (Patroni refused)", obstructed.message());
        assertEquals(
                "following",
                after(Optional.of(obstructed), "following", Optional.empty()).message());
    }
}
