package dev.siaga.primacy;

import static dev.siaga.estate.GivenEstate.JAKARTA;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.estate.EstateKey;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.operator.Refusals;
import dev.siaga.operator.Shard;
import dev.siaga.operator.TurnedClock;
import dev.siaga.quorum.Sessions;
import dev.siaga.rules.failover.model.Permit;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RenewalRoundsTest {
    private final TurnedClock clock = new TurnedClock();
    private final List<Long> keptAliveAt = new ArrayList<>();
    private final Sessions sessions = new Sessions(null, null, clock, Shard.DEFAULT, "siaga-system") {
        @Override
        public Optional<Proof> renew(Duration length, Duration margin, Consumer<Duration> apiTook) {
            keptAliveAt.add(clock.now().getEpochSecond());
            return Optional.of(new Proof(7, clock.now(), clock.nanoTime()));
        }
    };

    private final CompletableFuture<Void> othersAnswered = new CompletableFuture<>();
    private final Queue<Long> countedFrom = new ConcurrentLinkedQueue<>();
    private final PermitRenewer keeper = new PermitRenewer(null, null, null, null, null) {
        @Override
        void renew(EstateState estate, Sessions.Proof session) {
            if (estate.key().equals(GivenEstate.KEY)) {
                countedFrom.add(session.sentAt().getEpochSecond());
            } else {
                othersAnswered.join();
            }
        }
    };
    private final RenewalRounds rounds = new RenewalRounds(sessions, keeper, new Refusals(new SimpleMeterRegistry()));

    @AfterEach
    void the_others_are_answered() {
        othersAnswered.complete(null);
    }

    /** A first permit is counted from the session's last renewal: after an old one it would end almost at once. */
    @Test
    void the_session_is_renewed_in_time_also_before_an_estate_is_adopted() {
        EstateState estate = GivenEstate.at(clock);

        for (int second = 0; second <= 4; second++) {
            rounds.turn(List.of(estate));
            clock.passes(Duration.ofSeconds(1));
        }

        assertEquals(List.of(0L, 2L, 4L), keptAliveAt);
    }

    @Test
    void an_estate_whose_permit_was_not_read_yet_is_not_renewed() {
        rounds.turn(List.of(GivenEstate.of(GivenEstate.KEY, JAKARTA, clock)));
        clock.passes(Duration.ofSeconds(2));
        rounds.turn(List.of(standby(GivenEstate.KEY)));

        await().until(() -> countedFrom.contains(2L));
        assertEquals(List.of(2L), List.copyOf(countedFrom));
    }

    @Test
    void a_permit_does_not_wait_behind_hundreds_of_heartbeats() {
        List<EstateState> estates = new ArrayList<>(IntStream.range(0, 400)
                .mapToObj(i -> standby(new EstateKey("shop-" + i, "orders")))
                .toList());
        rounds.turn(estates);
        EstateState primary = standby(GivenEstate.KEY);
        GivenEstate.hears(
                primary, Map.of("holder", GivenEstate.holder(JAKARTA, 1), "epoch", GivenEstate.epoch(JAKARTA, 1)));
        estates.add(primary);
        clock.passes(Duration.ofSeconds(2));

        rounds.turn(estates);

        await().until(() -> countedFrom.contains(2L));
    }

    private EstateState standby(EstateKey key) {
        EstateState estate = GivenEstate.of(key, JAKARTA, clock);
        estate.permitSeen(new Permit.Standby(1));
        estate.observed(GivenEstate.look(clock.now(), true));
        return estate;
    }
}
