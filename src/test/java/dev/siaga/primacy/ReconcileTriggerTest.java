package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.beacon;
import static dev.siaga.estate.GivenEstate.epoch;
import static dev.siaga.estate.GivenEstate.holder;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.Lead;
import dev.siaga.operator.QueueScheduler;
import dev.siaga.operator.Refusals;
import dev.siaga.rules.failover.FailoverDecider;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReconcileTriggerTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final FailoverLoop loop = new FailoverLoop(
            FailoverDecider::evaluate,
            (_, _) -> Outcome.DONE,
            null,
            new HistoryRecorder(null, null) {
                @Override
                void record(EstateState state) {
                    // There is no quorum to write to.
                }
            },
            new QueueScheduler(false),
            new Refusals(meters));
    private final ReconcileTrigger trigger = new ReconcileTrigger(loop, new Lead(), new PrimacyMetrics(meters));
    private final EstateState estate = GivenEstate.heard(Map.of());

    @BeforeEach
    void jakarta_is_primary() {
        heard(100);
        estate.permitSeen(new Permit.Primary(1, Instant.now().plusSeconds(60)));
        looked(100, "10.0.0.1", Member.Role.PRIMARY);
        assertTrue(changed(estate));
        assertFalse(changed(estate));
    }

    private boolean changed(EstateState state) {
        return loop.noticeChange(state, state.snapshot(state.clock().now()));
    }

    private void heard(long position) {
        GivenEstate.hears(
                estate,
                Map.of(
                        "holder", holder(JAKARTA, 1),
                        "epoch", epoch(JAKARTA, 1),
                        "cities/jakarta", beacon(JAKARTA, "PRIMARY", position),
                        "cities/bandung", beacon(BANDUNG, "STANDBY", position)));
    }

    private void looked(long position, String address, Member.Role role) {
        estate.observed(new Observation.Observed(
                Instant.now(),
                List.of(new Member.Running(
                        "orders-db-0",
                        address,
                        role,
                        1,
                        new Lsn(position),
                        true,
                        Optional.of("7"),
                        Optional.empty(),
                        true,
                        Followers.UNKNOWN)),
                Optional.empty(),
                Duration.ZERO));
    }

    @Test
    void that_more_was_written_and_the_permit_renewed_is_none() {
        heard(200);
        estate.permitSeen(new Permit.Primary(1, Instant.now().plusSeconds(63)));
        looked(200, "10.0.0.1", Member.Role.PRIMARY);

        assertFalse(changed(estate));
    }

    @Test
    void a_primary_at_another_address_is_some() {
        looked(100, "10.0.0.2", Member.Role.PRIMARY);

        assertTrue(changed(estate));
    }

    @Test
    void so_is_one_that_runs_no_more_and_a_holder_that_is_gone() {
        looked(100, "10.0.0.1", Member.Role.REPLICA);
        assertTrue(changed(estate));

        GivenEstate.hears(estate, Map.of("epoch", epoch(JAKARTA, 1)));
        assertTrue(changed(estate));
    }

    @Test
    void after_a_look_nobody_waits_for_the_next_turn_where_a_step_may_come_any_moment() {
        List<Event> told = new ArrayList<>();
        var events = trigger.events();
        events.setEventHandler(told::add);
        events.start();
        looked(100, "10.0.0.1", Member.Role.REPLICA);

        trigger.polled(estate);
        assertEquals(0, told.size());

        estate.schedule().hurry();
        trigger.polled(estate);
        assertEquals(1, told.size());
    }

    @Test
    void a_return_to_what_was_seen_before_the_last_run_is_a_change() {
        looked(100, "10.0.0.2", Member.Role.PRIMARY);
        assertEquals(1, loop.run(estate, () -> {}).steps().size());
        looked(100, "10.0.0.1", Member.Role.PRIMARY);
        assertTrue(changed(estate));
    }

    /** The successor goes on following, and from now on each moment counts. */
    @Test
    void so_is_a_planned_move_that_has_begun() {
        EstateState bandung = GivenEstate.of(GivenEstate.KEY, BANDUNG);
        GivenEstate.hears(bandung, Map.of("holder", holder(JAKARTA, 1), "epoch", epoch(JAKARTA, 1)));
        changed(bandung);
        assertFalse(changed(bandung));

        String move = "\"handover\":{\"to\":\"bandung\",\"id\":\"1\",\"at\":\"2026-11-20T10:00:00Z\",\"open\":true}";
        GivenEstate.hears(
                bandung,
                Map.of(
                        "holder", holder(JAKARTA, 1),
                        "epoch", epoch(JAKARTA, 1).replace("\"retired\":false", "\"retired\":false," + move)));

        assertTrue(changed(bandung));
    }
}
