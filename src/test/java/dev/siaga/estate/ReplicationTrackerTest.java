package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicationTrackerTest {
    private static final Member LEADER = new Member.Running(
            "db-0",
            "10.0.0.1",
            Member.Role.STANDBY_LEADER,
            1,
            new Lsn(1000),
            false,
            Optional.empty(),
            Optional.empty(),
            true,
            Followers.UNKNOWN);

    private final TurnedClock clock = new TurnedClock();
    private final ReplicationTracker streams = new ReplicationTracker(clock);

    /** Three renewals of Patroni's lock later it certainly receives nothing. */
    @BeforeEach
    void aCityReceivesNothing() {
        streams.silenced();
        for (int lock = 0; lock < 4; lock++) {
            clock.passes(Duration.ofSeconds(1));
            streams.turned("db-0", lock);
        }
        clock.passes(Duration.ofSeconds(1));
    }

    @Test
    void aLookSinceThenShowsIt() {
        Observation look = look();

        assertTrue(streams.silent(look));
        assertEquals(
                Optional.of("db-0"),
                streams.streams(look, Optional.of(Duration.ZERO)).stoppedReceiver());
    }

    /** Another city would win by what isn't so any more. */
    @Test
    void noEarlierLookShowsItOnceTheCityIsToldToFollow() {
        Observation look = look();
        clock.passes(Duration.ofSeconds(1));

        streams.listens();

        assertFalse(streams.silent(look));
        assertEquals(
                Optional.empty(),
                streams.streams(look, Optional.of(Duration.ZERO)).stoppedReceiver());
    }

    /** Patroni may take its fence grace for that, or be seen to do it. */
    @ParameterizedTest
    @CsvSource({"2, 30, false", "3, 30, true", "0, 12, true"})
    void commits_wait_for_who_is_named_once_patroni_has_read_that(int loops, int stops, boolean settled) {
        sees(stops);
        for (int lock = 0; lock <= loops; lock++) {
            streams.named("db-0", lock);
        }
        clock.passes(Duration.ofSeconds(13));
        sees(stops);

        assertEquals(
                settled, streams.streams(look(), Optional.empty()).settled().isPresent());
    }

    @Test
    void an_operator_that_is_too_busy_to_look_does_not_miss_other_cities() {
        seesFollowers("db-bandung-0");
        clock.passes(Duration.ofSeconds(12));
        assertEquals(Duration.ZERO, lacking());

        seesFollowers();
        assertEquals(Duration.ofSeconds(4), lacking(), "no more than between two usual looks");
        clock.passes(Duration.ofSeconds(12));
        assertEquals(Duration.ofSeconds(4), lacking(), "they may be back");
        seesFollowers();
        assertEquals(Duration.ofSeconds(16), lacking());

        seesFollowers("db-bandung-0");
        assertEquals(Duration.ZERO, lacking());
    }

    private Duration lacking() {
        return streams.streams(look(), Optional.empty()).fewerThanNeeded();
    }

    private void seesFollowers(String... names) {
        Member primary = new Member.Running(
                "db-0",
                "10.0.0.1",
                Member.Role.PRIMARY,
                1,
                new Lsn(1000),
                false,
                Optional.empty(),
                Optional.empty(),
                true,
                new Followers(Set.of(names), Set.of(), Set.of(), Set.of()));
        streams.seen(GivenEstate.look(clock.now(), false, primary), 3, Duration.ofSeconds(30), false);
    }

    private void sees(int stops) {
        Member primary = ((Member.Running) LEADER).as(Member.Role.PRIMARY);
        var timing = PatroniFence.timing(Duration.ofSeconds(20), Duration.ofSeconds(2), Duration.ofSeconds(3));
        var settings = SynchronousEstate.awaiting(timing, Optional.of("1 (db-1)"));
        streams.seen(
                new Observation.Observed(clock.now(), List.of(primary), Optional.of(settings), Duration.ZERO),
                3,
                Duration.ofSeconds(stops),
                false);
    }

    private Observation look() {
        var nowhere = new Observation.Following(Optional.of(Estate.Upstream.NOWHERE), Optional.empty());
        var timing = PatroniFence.timing(Duration.ofSeconds(20), Duration.ofSeconds(2), Duration.ofSeconds(3));
        var settings =
                new Observation.Settings(timing, false, false, Optional.of(nowhere), Duration.ZERO, Optional.empty());
        return new Observation.Observed(clock.now(), List.of(LEADER), Optional.of(settings), Duration.ZERO);
    }
}
