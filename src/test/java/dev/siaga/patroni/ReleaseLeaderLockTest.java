package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.adapter.patroni.Reported;
import dev.siaga.engine.Order;
import dev.siaga.estate.EstateState;
import dev.siaga.estate.GivenEstate;
import dev.siaga.estate.LocalCity;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.Permit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A city has won with {@code db-1}, and {@code db-0}, which was primary before, has Patroni's lock. */
class ReleaseLeaderLockTest {
    private final TurnedClock clock = new TurnedClock();
    private final EstateState jakarta = GivenEstate.at(clock);
    private final List<String> unlockedFor = new ArrayList<>();

    @BeforeEach
    void only_one_may_be_primary() {
        permit(Optional.of("db-1"));
        clock.passes(Duration.ofSeconds(1));
    }

    @Test
    void the_lock_is_freed_once_every_member_is_in_recovery() {
        sees(false, Reported.stopped("db-0", "starting", Optional.of(Member.Role.PRIMARY)));
        assertEquals(List.of(), unlockedFor);

        sees(false, Reported.stopped("db-0", "starting", Optional.of(Member.Role.REPLICA)));
        assertEquals(List.of("db-1"), unlockedFor);
    }

    @Test
    void one_that_is_not_heard_may_write() {
        sees(false, new Member.Silent("db-0", "timed out"));

        assertEquals(List.of(), unlockedFor);
    }

    @Test
    void it_stays_while_patroni_is_paused() {
        sees(true, new Member.Gone("db-0"));

        assertEquals(List.of(), unlockedFor);
    }

    @Test
    void and_where_any_member_may_be_primary() {
        permit(Optional.empty());
        clock.passes(Duration.ofSeconds(9));

        sees(false, new Member.Gone("db-0"));

        assertEquals(List.of(), unlockedFor);
    }

    private void permit(Optional<String> member) {
        jakarta.permitSeen(new Permit.Primary(5, clock.now().plusSeconds(60), false, member));
    }

    private void sees(boolean paused, Member old) {
        var timing = PatroniFence.timing(Duration.ofSeconds(20), Duration.ofSeconds(2), Duration.ofSeconds(3));
        var settings =
                new Observation.Settings(timing, paused, false, Optional.empty(), Duration.ZERO, Optional.empty());
        jakarta.observed(new Observation.Observed(
                clock.now(),
                List.of(old, GivenEstate.runs(Member.Role.REPLICA)),
                Optional.of(settings),
                Duration.ZERO));
        PatroniParts.with(new PatroniAnnotations(null) {
                    @Override
                    public boolean unlockFor(LocalCity city, String member) {
                        return unlockedFor.add(member);
                    }
                })
                .of(jakarta)
                .execute(jakarta, new Order.ReleaseLeaderLock());
    }
}
