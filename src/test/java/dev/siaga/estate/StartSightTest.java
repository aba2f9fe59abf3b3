package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.Reported;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import dev.siaga.rules.failover.model.StartHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartSightTest {
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);
    private static final Member PRIMARY = running("db-0", Member.Role.PRIMARY, false);
    private static final Member REPLICA = running("db-1", Member.Role.REPLICA, true);
    private static final Member FAILED = Reported.stopped("db-1", "start failed", Optional.empty());
    private static final Member STARTING = Reported.stopped("db-1", "starting", Optional.empty());

    private final TurnedClock clock = new TurnedClock();
    private final StartSight sight = new StartSight(clock);

    @Test
    void failuresCountFromTheFirstThroughEachNewTry() {
        look(PRIMARY, REPLICA);
        look(PRIMARY, FAILED);

        assertEquals(List.of(), look(PRIMARY, STARTING), "this try may be a long recovery");
        assertEquals(
                List.of(new StartHistory.Failing("db-1", Duration.ofSeconds(2), Optional.of(Instant.ofEpochSecond(1)))),
                look(PRIMARY, FAILED));
    }

    @Test
    void aStartThatWorkedEndsTheCount() {
        look(PRIMARY, FAILED);
        look(PRIMARY, REPLICA);

        assertEquals(Duration.ZERO, look(PRIMARY, FAILED).getFirst().time());
    }

    @Test
    void nothingCountsWithoutALeaderThatWorks() {
        Member streaming = running("db-0", Member.Role.STANDBY_LEADER, true);
        look(streaming, FAILED);

        assertEquals(List.of(), look(running("db-0", Member.Role.STANDBY_LEADER, false), FAILED));
        assertEquals(List.of(), look(running("db-0", Member.Role.REPLICA, true), FAILED));
        assertEquals(Duration.ZERO, look(streaming, FAILED).getFirst().time());
    }

    @Test
    void aMemberIsClonedOnceInAnEpoch() {
        look(PRIMARY, FAILED);
        sight.cloned("db-1");
        assertEquals(List.of(), look(PRIMARY, FAILED));

        sight.turned();

        assertEquals(Duration.ZERO, look(PRIMARY, FAILED).getFirst().time());
    }

    @Test
    void aFailedStartIsRememberedWithoutALeaderUntilTheMemberRuns() {
        assertEquals(Set.of(), starts(STARTING).broken());
        assertEquals(Set.of("db-1"), starts(FAILED).broken());
        assertEquals(Set.of("db-1"), starts(STARTING).broken());
        assertEquals(Set.of(), starts(REPLICA).broken());
    }

    @ParameterizedTest
    @CsvSource({"unknown, true", "crashed, true", "stopping, false", "stopped, false", "restarting, false"})
    void aDatabaseThatBreaksIsRememberedButNotClonedForThat(String state, boolean broken) {
        assertEquals(List.of(), look(PRIMARY, Reported.stopped("db-1", state, Optional.empty())));

        assertEquals(broken, starts(STARTING).broken().contains("db-1"));
        assertEquals(Set.of(), starts(REPLICA).broken());
    }

    private List<StartHistory.Failing> look(Member... members) {
        return starts(members).failing();
    }

    private StartHistory starts(Member... members) {
        clock.passes(BETWEEN_LOOKS);
        var looked = new Observation.Observed(clock.now(), List.of(members), Optional.empty(), Duration.ZERO);
        sight.seen(looked);
        return sight.starts(looked);
    }

    private static Member running(String name, Member.Role role, boolean streaming) {
        return new Member.Running(
                name,
                "10.0.0.1",
                role,
                1,
                Lsn.ZERO,
                streaming,
                Optional.empty(),
                Optional.empty(),
                true,
                Followers.UNKNOWN);
    }
}
