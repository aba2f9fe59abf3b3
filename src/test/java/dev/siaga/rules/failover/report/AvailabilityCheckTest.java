package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.heartbeat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.FailoverConditions;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.words.Availability;
import dev.siaga.rules.words.Availability.Failover;
import dev.siaga.rules.words.Availability.Writes;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AvailabilityCheckTest {
    @Test
    void every_city_of_a_sound_estate_names_the_writer_and_says_that_a_failover_is_possible() {
        for (City city : Given.CITIES) {
            assertEquals(
                    new Availability(
                            Writes.ACCEPTED, Optional.of("jakarta"), Failover.POSSIBLE, Optional.empty(), List.of()),
                    of(Given.in(city)));
        }
    }

    static Stream<Arguments> withoutWrites() {
        return Stream.of(
                arguments(Writes.PRIMARY_DOWN, Given.in(JAKARTA).observation(Given.down(Duration.ofSeconds(2)))),
                arguments(Writes.PRIMARY_DOWN, Given.in(JAKARTA).permit(new Permit.Standby(1))),
                arguments(
                        Writes.PRIMARY_DOWN,
                        Given.in(BANDUNG).heartbeat(heartbeat(JAKARTA, Heartbeat.Role.READ_ONLY, 1000))),
                arguments(Writes.CLOSED, Given.in(JAKARTA).writes(Observation.Writes.CLOSED_BY_OTHERS)),
                arguments(Writes.SWITCHING, Given.in(SURABAYA).handover(BANDUNG, Duration.ofSeconds(1))),
                arguments(Writes.NO_PRIMARY, Given.in(BANDUNG).holderGone(Duration.ofSeconds(1))),
                arguments(
                        Writes.PRIMARY_SILENT,
                        Given.in(BANDUNG)
                                .renewalSeen(Given.TIMING.suspectAfter().plusSeconds(1))),
                arguments(Writes.NO_QUORUM, Given.in(BANDUNG).quorumLost()),
                arguments(Writes.UNMANAGED, Given.in(BANDUNG).neverAdopted()));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("withoutWrites")
    void no_city_is_named_unless_it_is_known_to_accept_writes(Writes why, Given given) {
        assertEquals(why, of(given).writes());
        assertEquals(Optional.empty(), of(given).writer());
    }

    @Test
    void the_forecast_for_the_primary_city_says_why_no_failover_is_possible() {
        assertEquals(
                "Impossible QuorumUnreachable", failover(of(Given.in(JAKARTA).without(SURABAYA))));
        assertEquals(
                "Impossible RecoveryPointExceeded",
                failover(of(Given.in(JAKARTA)
                        .heartbeat(heartbeat(BANDUNG, Heartbeat.Role.STANDBY, 100))
                        .heartbeat(heartbeat(SURABAYA, Heartbeat.Role.STANDBY, 100)))));
        assertEquals("Impossible DryRun", failover(of(Given.in(JAKARTA).dryRun())));
        assertEquals(Failover.IMPOSSIBLE, of(Given.in(JAKARTA).neverAdopted()).failover());
    }

    @Test
    void no_failover_is_possible_while_a_human_would_have_to_confirm_the_fence() {
        var broken = new FailoverConditions(Optional.of("it is paused"), Lsn.ZERO, false);

        assertEquals(
                "Impossible FenceUnconfirmed",
                failover(of(Given.in(BANDUNG).record(Given.record(1, JAKARTA).with(broken)))));
    }

    @Test
    void a_pause_of_all_standby_cities_is_seen_in_a_city_that_is_not_paused() {
        Availability seen = of(Given.in(JAKARTA), BANDUNG, SURABAYA);

        assertEquals("Impossible Paused", failover(seen));
        assertEquals(List.of("bandung", "surabaya"), seen.pausedIn());
    }

    @Test
    void a_pause_of_some_cities_promises_neither_a_failover_nor_that_none_happens() {
        assertEquals("Unknown Paused", failover(of(Given.in(JAKARTA).paused())));
        assertEquals("Unknown Paused", failover(of(Given.in(JAKARTA), BANDUNG)));
    }

    @Test
    void a_city_without_the_quorum_does_not_know_what_the_others_can_do() {
        assertEquals("Unknown QuorumUnreachable", failover(of(Given.in(BANDUNG).quorumLost())));
    }

    private static Availability of(Given given, City... paused) {
        return AvailabilityCheck.of(given.snapshot(), Set.of(paused));
    }

    private static String failover(Availability seen) {
        return seen.failover().word() + " " + seen.obstacle().orElse("");
    }
}
