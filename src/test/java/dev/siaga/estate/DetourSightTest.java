package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.UnintendedCascade;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DetourSightTest {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Member PRIMARY = running("db-0", Member.Role.PRIMARY, 1, "db-1", "db-2");
    private static final Member FEEDS = replica("db-1", "far-0");

    private final TurnedClock clock = new TurnedClock();
    private final DetourSight sight = new DetourSight(clock);

    @Test
    void itsTimeCountsOnlyWithoutABreakAndBesideAPrimary() {
        assertEquals(List.of(), look(replica("db-0"), FEEDS));
        look(PRIMARY, FEEDS);
        assertEquals(List.of(new UnintendedCascade("db-1", "far-0", BETWEEN_LOOKS, 0)), look(PRIMARY, FEEDS));

        assertEquals(List.of(), look(PRIMARY, replica("db-1")));
        assertEquals(Duration.ZERO, look(PRIMARY, FEEDS).getFirst().time());
    }

    @Test
    void restartsAreCountedUntilThereIsANewPrimary() {
        look(PRIMARY, FEEDS);
        sight.restarted("db-1");
        assertEquals(List.of(), sight.detours(), "no second order goes by the same look");
        look(replica("db-0"), FEEDS);

        assertEquals(List.of(new UnintendedCascade("db-1", "far-0", Duration.ZERO, 1)), look(PRIMARY, FEEDS));
        assertEquals(
                0,
                look(running("db-0", Member.Role.PRIMARY, 2), FEEDS).getFirst().restarts());
    }

    @Test
    void aMemberOfThisCityMayStreamFromAnother() {
        assertEquals(
                List.of(),
                look(running("db-0", Member.Role.PRIMARY, 1, "db-1"), replica("db-1", "db-2"), replica("db-2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"db-0", "db-1", "db-2"})
    void aMemberOfAnotherCityMayHaveTheNameOfOneHere(String name) {
        assertEquals(
                List.of(new UnintendedCascade("db-1", name, Duration.ZERO, 0)),
                look(PRIMARY, replica("db-1", name), replica("db-2")));
    }

    private List<UnintendedCascade> look(Member... members) {
        clock.passes(BETWEEN_LOOKS);
        sight.seen(new Observation.Observed(clock.now(), List.of(members), Optional.empty(), Duration.ZERO));
        return sight.detours();
    }

    private static Member replica(String name, String... followers) {
        return running(name, Member.Role.REPLICA, 1, followers);
    }

    private static Member running(String name, Member.Role role, long timeline, String... followers) {
        var fed = new Followers(Set.of(followers), Set.of(), Set.of(), Set.of());
        return new Member.Running(
                name, "10.0.0.1", role, timeline, Lsn.ZERO, true, Optional.empty(), Optional.empty(), true, fed);
    }
}
