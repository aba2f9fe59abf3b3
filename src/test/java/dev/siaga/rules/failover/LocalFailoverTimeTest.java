package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Reason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code databaseDownAfter} is 6 s, Patroni's {@code ttl} is 20 s, and its loop takes 2 s. */
class LocalFailoverTimeTest {
    private static final Member SILENT = new Member.Silent("a", "timed out");
    private static final Member REPLICA = Members.member("b", Member.Role.REPLICA, 1000, true);

    @Test
    void a_replica_has_time_until_the_lock_of_a_silent_primary_has_expired() {
        assertEquals(Reason.AWAITING_LOCAL_PRIMARY, after(23, SILENT, REPLICA));
        assertEquals(Reason.DATABASE_DOWN, after(24, SILENT, REPLICA));
    }

    @Test
    void nobody_waits_for_that_without_a_replica_that_can_be_promoted() {
        assertEquals(Reason.DATABASE_DOWN, after(6, SILENT, new Member.Gone("b")));
        assertEquals(Reason.DATABASE_DOWN, after(6, SILENT, Members.member("b", Member.Role.REPLICA, 1000, false)));
    }

    @Test
    void nor_for_a_primary_that_is_known_to_be_down() {
        assertEquals(Reason.DATABASE_DOWN, after(6, new Member.Gone("a"), REPLICA));
    }

    private static Reason after(int seconds, Member... members) {
        var seen = new Observation.Observed(
                NOW, List.of(members), Given.primary().settings(), Duration.ofSeconds(seconds));
        return Given.in(JAKARTA).observation(seen).decision().reason();
    }
}
