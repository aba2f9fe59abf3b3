package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.TurnedClock;
import dev.siaga.quorum.Sessions;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RenewalRoundsTest {
    private final TurnedClock clock = new TurnedClock();
    private final List<Long> keptAliveAt = new ArrayList<>();
    private final Sessions sessions = new Sessions(null, null, clock, "siaga-system") {
        @Override
        public Optional<Proof> renew(Duration length, Duration margin) {
            keptAliveAt.add(clock.now().getEpochSecond());
            return Optional.empty();
        }
    };

    /** A first permit is counted from the session's last renewal: after an old one it would end almost at once. */
    @Test
    void the_session_is_renewed_in_time_also_while_all_estates_wait_in_line() {
        var rounds = new RenewalRounds(sessions, null, new Refusals(new SimpleMeterRegistry()));
        EstateRuntime estate = GivenEstate.at(clock);
        estate.looks().leavesLine(true);
        estate.looks().renewing();

        for (int second = 0; second <= 4; second++) {
            rounds.turn(List.of(estate));
            clock.passes(Duration.ofSeconds(1));
        }

        assertEquals(List.of(0L, 2L, 4L), keptAliveAt);
    }
}
