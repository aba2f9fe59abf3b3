package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.SynchronousGiven;
import dev.siaga.rules.failover.model.Estate;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Snapshot;
import dev.siaga.rules.failover.model.Streams;
import dev.siaga.rules.words.City;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SteadyStateTest {
    private static boolean rests(Given given) {
        return SteadyState.holds(given.snapshot());
    }

    @Test
    void a_city_that_serves_and_one_that_streams_from_it_are_at_rest() {
        assertTrue(rests(Given.in(JAKARTA)));
        assertTrue(rests(Given.in(BANDUNG)));
    }

    @Test
    void where_commits_wait_it_rests_only_while_another_city_receives_them() {
        assertTrue(SteadyState.holds(counting(Map.of("bandung-0", new Lsn(1000)))));
        assertFalse(SteadyState.holds(counting(Map.of())));
    }

    private static Snapshot counting(Map<String, Lsn> receivers) {
        var streams = new Streams(
                receivers,
                Duration.ZERO,
                receivers.keySet(),
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        return SynchronousGiven.snapshot(
                Given.in(JAKARTA).record(SynchronousGiven.record(SynchronousGiven.PROVED)),
                streams,
                Estate.Commits.WAIT);
    }

    static Stream<Arguments> unrest() {
        return Stream.of(
                Arguments.of("the quorum is silent", Given.in(JAKARTA).quorumLost()),
                Arguments.of("it was set back", Given.in(BANDUNG).setBack()),
                Arguments.of("nobody holds primacy", Given.in(BANDUNG).vacantFor(Duration.ZERO)),
                Arguments.of("the holder renews late", Given.in(BANDUNG).renewalSeen(Duration.ofSeconds(4))),
                Arguments.of("a move is under way", Given.in(SURABAYA).handover(BANDUNG, Duration.ZERO)),
                Arguments.of("another holds primacy", Given.in(JAKARTA).holder(BANDUNG, 2)),
                Arguments.of("its permit is near its end", permit(new Permit.Primary(1, NOW.plusSeconds(2)))),
                Arguments.of("its permit is closed", permit(new Permit.Primary(1, NOW.plusSeconds(5), true))),
                Arguments.of("it has none", permit(new Permit.Absent())),
                Arguments.of("a member is silent", Given.in(JAKARTA).observation(Given.primaryBesideSilent())),
                Arguments.of("no primary runs", Given.in(JAKARTA).observation(Given.readOnly())),
                Arguments.of("a member is being promoted", seen(JAKARTA, Member.Role.PRIMARY, Member.Role.PROMOTING)),
                Arguments.of("two lead", seen(JAKARTA, Member.Role.PRIMARY, Member.Role.PRIMARY)),
                Arguments.of(
                        "it follows another than the holder", Given.in(BANDUNG).observation(Given.standbyOf(SURABAYA))),
                Arguments.of("it doesn't stream", Given.in(BANDUNG).observation(Given.led(1000, 1000))));
    }

    private static Given permit(Permit permit) {
        return Given.in(JAKARTA).permit(permit);
    }

    private static Given seen(City city, Member.Role... roles) {
        return Given.in(city).observation(Given.observed(NOW, Optional.empty(), Duration.ZERO, roles));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unrest")
    void nothing_rests_while(String reason, Given given) {
        assertFalse(rests(given), reason);
    }
}
