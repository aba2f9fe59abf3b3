package dev.siaga.rules.failover.model;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static dev.siaga.rules.failover.Given.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.siaga.rules.failover.Given;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class UnreachableMembersTest {
    static Stream<Arguments> cities() {
        Given unadopted = in(JAKARTA)
                .record(Given.record(1, JAKARTA).retire())
                .vacantFor(Duration.ZERO)
                .permit(new Permit.Absent())
                .heartbeat(Given.heartbeat(JAKARTA, Heartbeat.Role.UNKNOWN, 0));
        return Stream.of(
                arguments(in(BANDUNG), 1, Reason.LOCAL_CITY_UNOBSERVED),
                arguments(in(JAKARTA), 1, Reason.AWAITING_LOCAL_PRIMARY),
                arguments(in(JAKARTA), 60, Reason.DATABASE_DOWN),
                arguments(in(JAKARTA).without(BANDUNG).without(SURABAYA), 60, Reason.NO_SUCCESSOR),
                arguments(unadopted, 1, Reason.ADOPTION_AWAITS_PRIMARY));
    }

    @ParameterizedTest
    @MethodSource("cities")
    void a_decision_that_misses_the_database_says_why_a_member_is_silent(Given city, int seconds, Reason expected) {
        List<Member> members = List.of(new Member.Gone("db-0"), new Member.Silent("db-1", "x509: ended"));
        var seen = new Observation.Observed(Given.NOW, members, Optional.empty(), Duration.ofSeconds(seconds));

        FailoverDecision decision = city.observation(seen).decision();

        assertEquals(expected, decision.reason());
        assertTrue(decision.message().endsWith("; db-1 is silent: x509: ended"), decision.message());
    }
}
