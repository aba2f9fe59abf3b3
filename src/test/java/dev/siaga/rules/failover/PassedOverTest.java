package dev.siaga.rules.failover;

import static dev.siaga.rules.failover.Given.JAKARTA;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.failover.model.Snapshot;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The permit names the only member that may be primary, and Patroni would make another one primary: no other city can take over either. */
class PassedOverTest {
    private static final Member NAMED = replica("db-1", 1000);

    @Test
    void theCityChoosesAgainWhereAnotherMemberHasMore() {
        assertEquals(Reason.DATABASE_DOWN, reason(NAMED, replica("db-0", 1001)));
    }

    @Test
    void theCityChoosesAgainWhereTheNamedMemberIsGone() {
        assertEquals(Reason.DATABASE_DOWN, reason(new Member.Gone("db-1"), replica("db-0", 900)));
        assertEquals(Reason.DATABASE_DOWN, reason(replica("db-0", 900)));
    }

    /** It may have writes that the other one lacks. */
    @Test
    void theNamedMemberIsWaitedForWhileItsPodIsThere() {
        assertEquals(
                Reason.NO_SUCCESSOR,
                reason(Reported.stopped("db-1", "starting", Optional.empty()), replica("db-0", 900)));
        assertEquals(Reason.NO_SUCCESSOR, reason(new Member.Silent("db-1", "timed out"), replica("db-0", 900)));
        assertEquals(Reason.NO_SUCCESSOR, reason(NAMED, replica("db-0", 1000)));
    }

    private static Reason reason(Member... members) {
        Observation observation = new Observation.Observed(
                Given.NOW, List.of(members), Optional.of(Given.settings(Optional.empty())), Duration.ofSeconds(6));
        Snapshot snapshot = Given.in(JAKARTA)
                .permit(new Permit.Primary(1, Given.NOW.plusSeconds(5), false, Optional.of("db-1")))
                .observation(observation)
                .without(Given.BANDUNG)
                .without(Given.SURABAYA)
                .snapshot();
        return FailoverDecider.decide(snapshot).reason();
    }

    private static Member replica(String name, long position) {
        return Members.member(name, Member.Role.REPLICA, position, true);
    }
}
