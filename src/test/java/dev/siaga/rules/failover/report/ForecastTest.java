package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.heartbeat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.FailoverDecision;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.failover.model.SyncStandbySet;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForecastTest {
    @Test
    void theLossOfThePrimaryCityNamesTheOneThatIsFurthestAheadAndTheLongestItTakes() {
        Forecast loss = ifLost(JAKARTA, Given.in(JAKARTA).heartbeat(heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 1001)));

        assertEquals(Optional.of(SURABAYA), loss.successor());
        assertEquals(Reason.HOLDER_LOST, loss.reason());
        assertEquals(Given.TIMING.lease().plus(Given.GRACE), loss.within());
    }

    @Test
    void theLossOfAStandbyMovesNothing() {
        Forecast loss = ifLost(BANDUNG, Given.in(JAKARTA));

        assertEquals(Optional.of(JAKARTA), loss.successor());
        assertEquals(Reason.SERVING, loss.reason());
        assertEquals(Duration.ZERO, loss.within());
    }

    @ParameterizedTest
    @ValueSource(strings = {"jakarta", "bandung"})
    void aSecondLossLeavesNobodyToWrite(String lost) {
        Forecast loss = ifLost(new City(lost), Given.in(JAKARTA).without(SURABAYA));

        assertEquals(Optional.empty(), loss.successor());
        assertEquals(Reason.QUORUM_UNREACHABLE, loss.reason());
    }

    @Test
    void whereNobodyIsWithinTheRecoveryPointNobodyIsPromoted() {
        Forecast loss = ifLost(
                JAKARTA,
                Given.in(JAKARTA)
                        .heartbeat(heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 100))
                        .heartbeat(heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 100)));

        assertEquals(Optional.empty(), loss.successor());
        assertEquals(Reason.RECOVERY_POINT_EXCEEDED, loss.reason());
    }

    @Test
    void thatAPauseWouldStopItIsSaid() {
        Forecast loss = ifLost(JAKARTA, Given.in(JAKARTA).paused());

        assertEquals(Optional.empty(), loss.successor());
        assertEquals(Reason.PAUSED, loss.reason());
        assertTrue(loss.message().contains("would have: Contend"), loss.message());
    }

    @Test
    void everyCityForecastsTheSame() {
        List<Forecast> seen = Forecast.of(Given.in(JAKARTA).snapshot());

        assertEquals(3, seen.size());
        assertEquals(seen, Forecast.of(Given.in(BANDUNG).snapshot()));
        assertEquals(seen, Forecast.of(Given.in(SURABAYA).snapshot()));
    }

    /** What is forecast is what the survivors decide when it happens. */
    @Test
    void theForecastComesTrue() {
        City next = ifLost(JAKARTA, Given.in(JAKARTA)).successor().orElseThrow();
        FailoverDecision decision =
                Given.in(next).holderGone(Duration.ofMinutes(1)).decision();

        assertTrue(decision instanceof FailoverDecision.AcquireEpoch, decision::toString);
    }

    @Test
    void whoCantAskTheQuorumForecastsNothing() {
        assertEquals(List.of(), Forecast.of(Given.in(JAKARTA).quorumLost().snapshot()));
        assertEquals(List.of(), Forecast.of(Given.in(JAKARTA).neverAdopted().snapshot()));
    }

    private static Forecast ifLost(City lost, Given given) {
        return ifLost(lost, given.snapshot());
    }

    private static Forecast ifLost(City lost, Snapshot s) {
        return Forecast.of(s).stream()
                .filter(forecast -> forecast.lost().equals(lost))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void where_commits_wait_for_other_cities_nobody_waits_for_the_fence() {
        Forecast loss = ifLost(JAKARTA, Given.in(BANDUNG).record(SynchronousGiven.record(SynchronousGiven.PROVED)));

        assertEquals(Duration.ofSeconds(9), loss.within());
    }

    /** Who would hold primacy back when it happens is no successor today. */
    @Test
    void where_it_isnt_known_who_has_the_last_commits_nobody_takes_over() {
        SyncStandbySet unproved = new SyncStandbySet(true, Map.of(JAKARTA, Set.of("member-0")), 0, false);

        Forecast loss = ifLost(JAKARTA, Given.in(BANDUNG).record(SynchronousGiven.record(unproved)));

        assertEquals(Optional.empty(), loss.successor());
        assertEquals(Reason.RECOVERY_POINT_EXCEEDED, loss.reason());
    }

    @Test
    void a_city_whose_database_is_not_seen_cant_say_that_it_lacks_the_last_commits() {
        Given given = Given.in(BANDUNG)
                .record(SynchronousGiven.record(SynchronousGiven.PROVED))
                .heartbeat(heartbeat(SURABAYA, Heartbeat.Role.UNKNOWN, 0));

        Forecast held = ifLost(JAKARTA, SynchronousGiven.snapshot(given, Streams.UNKNOWN, Estate.Commits.WAIT));
        assertEquals(Optional.empty(), held.successor());
        assertTrue(held.message().contains("member-0 in jakarta, or surabaya-0 in surabaya, or"), held.message());

        Forecast late = ifLost(
                JAKARTA, SynchronousGiven.snapshot(given.promotingOnBreach(), Streams.UNKNOWN, Estate.Commits.WAIT));
        assertEquals(Optional.of(BANDUNG), late.successor());
        assertEquals(Duration.ofSeconds(8 + 90), late.within());
    }
}
