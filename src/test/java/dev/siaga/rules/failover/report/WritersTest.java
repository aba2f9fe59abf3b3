package dev.siaga.rules.failover.report;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Reinstalled.heartbeat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jakarta holds primacy. The estate's log ended at 900 a recovery point ago. */
class WritersTest {
    private static final Heartbeat DOWN = heartbeat(JAKARTA, Heartbeat.Role.UNKNOWN, null, 0);

    @ParameterizedTest
    @CsvSource({
        "UNKNOWN, , 0, true",
        "READ_ONLY, 74, 50, true",
        "PRIMARY, , 50, true",
        "PRIMARY, 74, 1100, false",
        "READ_ONLY, " + Given.SYSTEM + ", 1000, false"
    })
    void a_city_whose_stream_has_ended_refuses_writers_until_the_holder_shows_the_estates_database(
            Heartbeat.Role role, String system, long at, boolean refused) {
        Given cut =
                Given.in(BANDUNG).observation(Given.led(1000, 1000)).heartbeat(heartbeat(JAKARTA, role, system, at));

        assertEquals(refused, Writers.refused(cut.snapshot()));
    }

    @Test
    void so_does_a_city_without_a_database() {
        assertTrue(refused(Given.in(BANDUNG).heartbeat(DOWN), new Member.Empty("a")));
    }

    @Test
    void operators_that_cannot_ask_patroni_refuse_nobody() {
        Given given = Given.in(BANDUNG).heartbeat(DOWN);

        assertFalse(Writers.refused(given.snapshot()), "it streams");
        assertFalse(refused(given, new Member.Silent("a", "certificate expired")));
        assertFalse(refused(given));
        assertFalse(Writers.refused(
                given.observation(new Observation.Missing("no Pods")).snapshot()));
        assertFalse(refused(Given.in(JAKARTA), new Member.Silent("a", "certificate expired")));
    }

    /** A Pod that stays keeps its address. */
    @ParameterizedTest
    @CsvSource({"initializing new cluster, true", "starting, false"})
    void the_holder_refuses_its_own_while_patroni_makes_a_database(String state, boolean refused) {
        assertEquals(refused, refused(Given.in(JAKARTA), Reported.stopped("a", state, Optional.empty())));
    }

    private static boolean refused(Given given, Member... members) {
        var seen = new Observation.Observed(NOW, List.of(members), Optional.empty(), Duration.ZERO);
        return Writers.refused(given.observation(seen).snapshot());
    }
}
