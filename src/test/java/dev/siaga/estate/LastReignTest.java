package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.rules.failover.model.LastPrimary;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Permit;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LastReignTest {
    private static final Instant NOON = Instant.parse("2026-12-22T12:00:00Z");
    private static final Permit PERMIT = new Permit.Primary(4, NOON.plusSeconds(9));

    private final LastReign reign = new LastReign();

    @Test
    void a_primary_that_is_seen_while_it_is_told_to_stand_by_stops_because_of_that() {
        sees(true, GivenEstate.runs(Member.Role.PRIMARY));
        sees(true, GivenEstate.runs(Member.Role.REPLICA));

        assertEquals(Optional.of(new LastPrimary("a", 1, true)), reign.primary(PERMIT));
    }

    @Test
    void nothing_that_began_before_can_promote_one_whose_database_is_down_then() {
        sees(false, GivenEstate.runs(Member.Role.PRIMARY));
        sees(true, Reported.stopped("a", "stopping", Optional.of(Member.Role.PRIMARY)));

        assertEquals(Optional.of(new LastPrimary("a", 1, true)), reign.primary(PERMIT));
    }

    @Test
    void one_that_is_in_recovery_by_then_may_be_on_its_way_to_become_primary_again() {
        sees(false, GivenEstate.runs(Member.Role.PRIMARY));
        sees(false, Reported.stopped("a", "stopped", Optional.of(Member.Role.REPLICA)));
        sees(true, Reported.stopped("b", "stopped", Optional.of(Member.Role.REPLICA)));
        sees(true, Reported.stopped("a", "starting", Optional.of(Member.Role.REPLICA)));
        sees(true, GivenEstate.runs(Member.Role.STANDBY_LEADER));

        assertEquals(Optional.of(new LastPrimary("a", 1, false)), reign.primary(PERMIT));
    }

    @Test
    void a_primary_that_goes_on_under_another_epoch_serves_that_one_from_then_on() {
        var look = GivenEstate.look(NOON, false, GivenEstate.runs(Member.Role.PRIMARY));
        reign.seen(look, PERMIT, 10);
        assertEquals(Duration.ZERO, reign.servedFor(5, 20));

        reign.seen(look, new Permit.Primary(5, NOON.plusSeconds(9)), 30);
        assertEquals(Duration.ofNanos(7), reign.servedFor(5, 37));
    }

    private void sees(boolean standby, Member member) {
        reign.seen(GivenEstate.look(NOON, standby, member), PERMIT, 0);
    }
}
