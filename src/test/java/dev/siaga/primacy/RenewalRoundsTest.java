package dev.siaga.primacy;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.estate.Crowd;
import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateRuntime;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.Backlog;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.TurnedClock;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.Permit;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class RenewalRoundsTest {
    private static final Crowd MANY = new Crowd(31);

    private final TurnedClock clock = new TurnedClock();
    private final List<Long> keptAliveAt = new ArrayList<>();
    private final Sessions sessions = new Sessions(null, null, clock, "siaga-system") {
        @Override
        public Optional<Proof> renew(Duration length, Duration margin, Consumer<Duration> apiTook) {
            keptAliveAt.add(clock.now().getEpochSecond());
            var proof = new Proof(7, clock.now(), clock.nanoTime());
            clock.passes(answeredAfter);
            answeredAfter = Duration.ZERO;
            meanwhile.run();
            last = Optional.of(proof);
            return last;
        }

        @Override
        public Optional<Proof> current(Duration length) {
            return last;
        }
    };
    private final Queue<Long> countedFrom = new ConcurrentLinkedQueue<>();
    private final PrimacyKeeper keeper = new PrimacyKeeper(null, null, null, null, null) {
        @Override
        void renew(EstateRuntime estate, Sessions.Proof session) {
            countedFrom.add(session.sentAt().getEpochSecond());
        }
    };
    private final Backlog backlog = new Backlog();
    private final RenewalRounds rounds =
            new RenewalRounds(sessions, keeper, new Refusals(new SimpleMeterRegistry()), backlog);
    private Optional<Sessions.Proof> last = Optional.empty();
    private Duration answeredAfter = Duration.ZERO;
    private Runnable meanwhile = () -> {};

    /** A first permit is counted from the session's last renewal: after an old one it would end almost at once. */
    @Test
    void the_session_is_renewed_in_time_also_while_all_estates_wait_in_line() {
        EstateRuntime estate = GivenEstate.at(clock);
        estate.looks().leavesLine(true);
        estate.looks().renewing();

        for (int second = 0; second <= 4; second++) {
            rounds.turn(List.of(estate));
            clock.passes(Duration.ofSeconds(1));
        }

        assertEquals(List.of(0L, 2L, 4L), keptAliveAt);
    }

    @Test
    void an_estate_that_was_taken_up_while_the_quorum_was_asked_is_renewed_in_that_round() {
        EstateRuntime estate = GivenEstate.at(clock);
        estate.looks().leavesLine(true);
        estate.looks().renewing();
        meanwhile = () -> estate.permitSeen(new Permit.Primary(1, clock.now().plusSeconds(2)));

        rounds.turn(List.of(estate));

        await().until(() -> countedFrom.contains(0L));
    }

    @Test
    void after_an_election_the_permits_of_many_are_counted_from_a_new_answer_and_renewed_once() {
        List<EstateRuntime> many = Collections.nCopies(100, known());
        answeredAfter = Duration.ofSeconds(4);

        rounds.turn(many);
        rounds.turn(many);

        assertEquals(List.of(0L, 4L), keptAliveAt);
        await().until(() -> !countedFrom.isEmpty());
        assertEquals(Set.of(4L), Set.copyOf(countedFrom));
    }

    @Test
    void few_are_renewed_at_once_also_after_a_late_answer() {
        answeredAfter = Duration.ofSeconds(4);

        rounds.turn(List.of(known()));

        assertEquals(List.of(0L), keptAliveAt);
        await().until(() -> countedFrom.contains(0L));
    }

    @Test
    void an_estate_whose_permit_no_look_has_read_takes_no_place_in_the_line() {
        rounds.turn(List.of(GivenEstate.of(new EstateKey("shop", "orders"), GivenEstate.JAKARTA, clock)));
        clock.passes(Duration.ofSeconds(2));
        rounds.turn(List.of(known()));

        await().until(() -> countedFrom.contains(2L));
        assertEquals(List.of(2L), List.copyOf(countedFrom));
    }

    @Test
    void many_lag_before_their_first_session_and_when_it_is_a_second_late() {
        List<EstateRuntime> many = Collections.nCopies(31, known());
        assertTrue(rounds.lag(many));
        assertFalse(rounds.lag(many.subList(0, 30)));

        rounds.turn(many);
        clock.passes(Duration.ofMillis(2999));
        assertFalse(rounds.lag(many));
        clock.passes(Duration.ofMillis(1));
        assertTrue(rounds.lag(many));
        assertFalse(rounds.lag(many.subList(0, 30)));
    }

    @Test
    void an_answer_that_was_read_late_counts_once_and_only_among_many() {
        List<EstateRuntime> many = Collections.nCopies(31, known());
        rounds.turn(many);

        readLate();
        assertTrue(rounds.lag(many));
        assertFalse(rounds.lag(many));

        readLate();
        assertFalse(rounds.lag(many.subList(0, 30)));
        assertFalse(rounds.lag(many));
    }

    private void readLate() {
        var busy = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS);
        backlog.measure(reading -> CompletableFuture.runAsync(reading, busy).join());
    }

    @Test
    void while_permits_are_overdue_a_standby_estate_tells_of_itself_twice_in_a_lease() {
        EstateRuntime standby = known();
        standby.looks().renewing();

        clock.passes(Duration.ofSeconds(2));
        assertTrue(RenewalRounds.tells(standby, MANY, false));
        assertFalse(RenewalRounds.tells(standby, MANY, true));
        clock.passes(Duration.ofSeconds(2));
        assertTrue(RenewalRounds.tells(standby, MANY, true));
    }

    @Test
    void among_many_a_new_estate_waits_for_its_first_look_but_not_for_ever() {
        EstateRuntime unseen = GivenEstate.at(clock);

        assertFalse(RenewalRounds.tells(unseen, MANY, false));
        clock.passes(Duration.ofSeconds(15));
        assertTrue(RenewalRounds.tells(unseen, MANY, false));
    }

    private EstateRuntime known() {
        EstateRuntime estate = GivenEstate.at(clock);
        estate.permitSeen(new Permit.Standby(1));
        estate.observed(GivenEstate.look(clock.now(), true));
        return estate;
    }
}
