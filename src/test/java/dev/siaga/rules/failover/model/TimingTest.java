package dev.siaga.rules.failover.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.rules.failover.Given;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimingTest {
    @Test
    void patroni_raises_what_is_too_low_and_the_grace_counts_what_it_goes_by() {
        assertEquals(
                PatroniFence.timing(seconds(20), seconds(1), seconds(3)),
                PatroniFence.timing(seconds(5), seconds(0), seconds(1)));
        assertEquals(seconds(3 + 3 + 3 + 2), grace(PatroniFence.timing(seconds(20), seconds(1), seconds(1))));
    }

    @Test
    void the_grace_is_a_loop_a_look_a_renewal_and_a_stop() {
        assertEquals(seconds(10 + 5 + 5 + 2), grace(PatroniFence.timing(seconds(30), seconds(10), seconds(5))));
    }

    @Test
    void a_patroni_that_speaks_to_the_api_servers_themselves_may_take_longer_to_renew_and_to_give_up() {
        Timing.LockTiming defaults = PatroniFence.timing(seconds(30), seconds(10), seconds(10));

        assertEquals(seconds(10 + 10 + 10 + 2), grace(defaults));
        assertEquals(
                seconds(20 + 10 + 30 + 2), grace(PatroniFence.timing(seconds(30), seconds(10), seconds(10), true)));
    }

    private static Duration grace(Timing.LockTiming timing) {
        return Given.TIMING.demotionGrace(new Observation.Observed(
                Instant.EPOCH,
                List.of(),
                Optional.of(new Observation.Settings(
                        timing, false, false, Optional.empty(), Duration.ZERO, Optional.empty())),
                Duration.ZERO));
    }

    private static Duration seconds(long seconds) {
        return Duration.ofSeconds(seconds);
    }
}
