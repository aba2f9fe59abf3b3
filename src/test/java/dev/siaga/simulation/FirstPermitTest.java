package dev.siaga.simulation;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Timing;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A promotion keeps a city busy, so its first permit must not be one that is nearly due for renewal. */
class FirstPermitTest {
    /** For the requests between the keep-alive and the permit. */
    private static final Duration REQUESTS = Duration.ofMillis(200);

    @Test
    void the_first_permit_of_an_adoption_and_of_a_failover_has_nearly_its_whole_length() {
        long failovers = LongStream.rangeClosed(1, 20)
                .filter(seed -> epochsWithLongPermits(seed) > 1)
                .count();

        assertTrue(failovers >= 10, failovers + " failovers");
    }

    private static int epochsWithLongPermits(long seed) {
        var estate = new SimEstate(seed, 3, Estate.Commits.ALONE, Mutant.NONE, null);
        Map<Long, Duration> lengths = new HashMap<>();
        estate.witness.moments = (what, city) -> {
            if (what.equals("permit") && city.kube.permit() instanceof Permit.Primary permit) {
                lengths.putIfAbsent(
                        permit.epoch(), Duration.between(World.BEGAN.plusNanos(estate.world.now()), permit.until()));
            }
        };

        Histories.strike(estate, Fault.POWER_CUT, Histories.atRest(estate));
        Histories.pass(estate, 90);

        Timing timing = estate.scenario.timing();
        Duration skew = timing.margin().dividedBy(2);
        Duration least = timing.permit()
                .minus(timing.renewEvery().dividedBy(2))
                .minus(skew)
                .minus(REQUESTS);
        lengths.values().forEach(length -> assertTrue(length.compareTo(least) >= 0, length + " with seed " + seed));
        return lengths.size();
    }
}
