package dev.siaga.city;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.SynchronousEstate;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Estate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WayWatcherTest {
    private static final String BANDUNGS = "10.0.2.1";
    private static final String SURABAYAS = "10.0.3.1";
    private static final Duration TURN = Duration.ofMillis(250);

    private final TurnedClock clock = new TurnedClock();
    private final List<Runnable> waiting = new ArrayList<>();
    private final Map<String, Integer> asked = new HashMap<>();
    private Optional<Duration> answer = Optional.of(Duration.ofMillis(12));

    private final List<Duration> limits = new ArrayList<>();
    private boolean leads = true;

    private final WayWatcher watcher = new WayWatcher(this::ask, waiting::add, () -> leads);

    private Optional<Duration> ask(Estate.Upstream address, Duration limit) {
        limits.add(limit);
        asked.merge(address.host(), 1, Integer::sum);
        return answer;
    }

    @Test
    void each_other_city_is_asked_every_ten_seconds_where_commits_wait_for_them() {
        EstateState estate = SynchronousEstate.on(clock);

        pass(estate, Duration.ofSeconds(60));

        assertEquals(Map.of(BANDUNGS, 6, SURABAYAS, 6), asked);
        assertEquals(answer, estate.peers().roundTrip(BANDUNG));
        assertEquals(answer, estate.peers().roundTrip(SURABAYA));
    }

    @Test
    void once_a_minute_is_enough_where_commits_wait_for_nobody() {
        pass(GivenEstate.at(clock), Duration.ofMinutes(3));

        assertEquals(Map.of("10.0.0.1", 6), asked, "both cities are behind it, one after the other");
    }

    @Test
    void a_primary_that_is_not_heard_of_is_asked_twice_a_second() {
        EstateState estate = SynchronousEstate.on(clock);
        estate.quorumSaid(
                clock.nanoTime(),
                GivenEstate.revision(7),
                GivenEstate.reading(
                        Map.of("epoch", GivenEstate.epoch(BANDUNG, 1), "holder", GivenEstate.holder(BANDUNG, 1))));
        pass(estate, Duration.ofSeconds(3));
        assertEquals(Map.of(BANDUNGS, 1, SURABAYAS, 1), asked, "three seconds are one and a half renewals");

        answer = Optional.empty();
        pass(estate, Duration.ofSeconds(2));

        assertEquals(Map.of(BANDUNGS, 5, SURABAYAS, 1), asked);
        assertTrue(estate.peers().lost(BANDUNG, Duration.ofSeconds(4).toNanos()));
        assertFalse(estate.peers().lost(SURABAYA, 0));
        assertEquals(leads, estate.schedule().isUrgent());
    }

    /** It has nothing to do about that, and the one that leads needs the processors. */
    @Test
    void a_replica_that_does_not_lead_looks_no_oftener_then() {
        leads = false;
        a_primary_that_is_not_heard_of_is_asked_twice_a_second();
    }

    /** The first answer tells how long one takes. */
    @Test
    void who_usually_answers_soon_is_missed_soon() {
        pass(SynchronousEstate.on(clock), Duration.ofSeconds(20));

        assertEquals(Duration.ofSeconds(1), limits.getFirst());
        assertEquals(Duration.ofMillis(600), limits.getLast());
    }

    @Test
    void nobody_is_asked_again_before_he_has_answered() {
        EstateState estate = SynchronousEstate.on(clock);

        watcher.look(estate);
        clock.passes(Duration.ofMinutes(1));
        watcher.look(estate);

        assertEquals(2, waiting.size());
    }

    @Test
    void what_an_address_answers_that_a_city_no_longer_has_is_not_noted() {
        EstateState estate = SynchronousEstate.on(clock);
        watcher.look(estate);
        estate.configure(SynchronousEstate.manifests("10.9.%d.1"));

        waiting.forEach(Runnable::run);

        assertFalse(estate.peers().answered(BANDUNG));
    }

    @Test
    void a_primary_that_does_not_answer_is_asked_twice_a_second() {
        EstateState estate = SynchronousEstate.on(clock);
        GivenEstate.hears(estate, Map.of("epoch", GivenEstate.epoch(BANDUNG, 1)));
        answer = Optional.empty();

        pass(estate, Duration.ofMillis(2500));
        assertEquals(5, asked.remove(BANDUNGS));
    }

    private void pass(EstateState estate, Duration time) {
        for (Instant end = clock.now().plus(time); clock.now().isBefore(end); clock.passes(TURN)) {
            watcher.look(estate);
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
    }
}
