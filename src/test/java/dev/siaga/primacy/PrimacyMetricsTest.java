package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.SynchronousEstate;
import dev.siaga.operator.OperatorClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class PrimacyMetricsTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final PrimacyMetrics metrics = new PrimacyMetrics(registry);

    @Test
    void only_the_primarys_city_tells_for_whom_commits_wait() {
        var estate = SynchronousEstate.on(OperatorClock.SYSTEM);
        GivenEstate.hears(
                estate,
                Map.of(
                        "holder", GivenEstate.holder(GivenEstate.JAKARTA, 1),
                        "epoch", GivenEstate.epoch(GivenEstate.JAKARTA, 1)));
        estate.peers().told(GivenEstate.BANDUNG, 0, Optional.of(Duration.ofMillis(12)));

        metrics.update(estate, SynchronousEstate.lacking(estate, Duration.ofMinutes(1), Optional.of("ANY 1 (x)")));

        assertEquals(1, registry.get("siaga.commits.stalled").gauge().value());
        assertEquals(0, registry.get("siaga.commits.safe").gauge().value());
        assertEquals(0, registry.get("siaga.commits.cities").gauge().value());
        assertEquals(0, registry.find("siaga.commits.wait.seconds").gauges().size(), "nobody knows how long");

        GivenEstate.hears(estate, Map.of("epoch", GivenEstate.epoch(GivenEstate.JAKARTA, 1)));
        metrics.update(estate, estate.snapshot(estate.clock().now()));
        metrics.forget(new EstateKey("other", "other"));
        assertEquals(0, registry.find("siaga.commits.safe").gauges().size());
    }

    @Test
    void failovers_are_counted_from_zero_on_and_go_with_their_estate() {
        var estate = GivenEstate.heard(Map.of());

        metrics.update(estate, estate.snapshot(estate.clock().now()));

        assertEquals(
                Map.of("HolderLost", 0.0, "SwitchedOver", 0.0),
                registry.find("siaga.failover").counters().stream()
                        .collect(Collectors.toMap(
                                counter -> counter.getId().getTag("reason"), counter -> counter.count())));
        assertEquals(0, registry.get("siaga.failover.duration").timer().count());

        metrics.forget(GivenEstate.KEY);
        assertEquals(0, registry.find("siaga.failover").counters().size());
    }
}
