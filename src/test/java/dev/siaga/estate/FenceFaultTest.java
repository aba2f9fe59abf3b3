package dev.siaga.estate;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Maker;
import dev.siaga.adapter.patroni.PatroniConfig;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a city whose Patroni has no agent records of its fence. */
class FenceFaultTest {
    private final EstateState estate = GivenEstate.of(GivenEstate.KEY, JAKARTA);

    @Test
    void without_the_agent_the_fence_does_not_work_and_the_city_may_still_be_primary() {
        poll(Maker.NONE, false);

        assertTrue(estate.fenceFault(Optional.empty()).orElseThrow().contains("--cluster-patch"));
        assertEquals(Optional.empty(), estate.unsound());
    }

    @Test
    void with_crunchy_patroni_is_the_fence_unless_it_may_outlive_its_lock() {
        poll(Maker.CRUNCHY, false);
        assertEquals(Optional.empty(), estate.firstFenceFault());
        assertTrue(estate.fenceGrace().compareTo(Given.PATRONI.demotesWithin()) > 0);

        poll(
                Maker.CRUNCHY,
                PatroniConfig.of("{\"postgresql\": {\"before_stop\": \"/drain\"}}")
                        .outlivesItsLock());
        assertTrue(estate.fenceFault(Optional.empty()).orElseThrow().contains("before_stop"));
    }

    @Test
    void an_operator_that_has_asked_no_agent_yet_keeps_the_record_and_begins_no_epoch_with_a_working_fence() {
        assertEquals(Optional.empty(), estate.fenceFault(Optional.empty()));
        assertEquals(Optional.of("before"), estate.fenceFault(Optional.of("before")));
        assertTrue(estate.firstFenceFault().isPresent());
    }

    private void poll(Maker maker, boolean failsafe) {
        estate.health().madeBy(Optional.of(maker));
        GivenEstate.withAgent(estate, false);
        var settings = new Observation.Settings(
                Given.PATRONI, false, failsafe, Optional.empty(), Duration.ZERO, Optional.empty());
        estate.observed(new Observation.Observed(
                Instant.now(), List.of(GivenEstate.runs(Member.Role.PRIMARY)), Optional.of(settings), Duration.ZERO));
    }
}
