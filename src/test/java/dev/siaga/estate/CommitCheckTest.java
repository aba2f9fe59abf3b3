package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.CommitSettings;
import dev.siaga.rules.failover.model.Followers;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import dev.siaga.rules.failover.model.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitCheckTest {
    private static final String STANDBY = "bandung-0";
    private static final String NAMES = "ANY 1 (\"bandung-0\")";
    private static final Duration RELOAD = Duration.ofSeconds(11);
    private static final Followers COUNTED = new Followers(Set.of(STANDBY), Set.of(STANDBY), Set.of(), Set.of());
    private static final Followers ASYNCHRONOUS = new Followers(Set.of(STANDBY), Set.of(), Set.of(), Set.of(STANDBY));

    private final TurnedClock clock = new TurnedClock();
    private final CommitCheck check = new CommitCheck(clock);
    private Observation.SyncStandbyNames configured =
            new Observation.SyncStandbyNames(Optional.of(NAMES), true, false, Optional.empty());
    private boolean hasAgent;

    @Test
    void a_named_standby_that_stays_asynchronous_for_a_second_shows_that_commits_do_not_wait() {
        sees(COUNTED);
        assertTrue(check.agrees());

        sees(ASYNCHRONOUS);
        assertFalse(check.agrees());
        assertEquals(Optional.empty(), check.notWaiting(), "it may have just connected");
        clock.passes(Duration.ofSeconds(1));
        sees(ASYNCHRONOUS);
        assertTrue(check.notWaiting().orElseThrow().contains("ALTER SYSTEM RESET synchronous_standby_names"));

        sees(COUNTED);
        assertEquals(Optional.empty(), check.notWaiting());
    }

    @Test
    void postgresql_gets_time_to_read_new_names() {
        Observation.SyncStandbyNames next = configured;
        configured = Observation.SyncStandbyNames.NOBODY;
        sees(ASYNCHRONOUS);
        configured = next;

        seesFor(RELOAD.minusSeconds(1), ASYNCHRONOUS);
        assertEquals(Optional.empty(), check.notWaiting());
        seesFor(Duration.ofSeconds(3), ASYNCHRONOUS);
        assertTrue(check.notWaiting().isPresent());
    }

    @ParameterizedTest
    @CsvSource({"off, true", "local, true", "remote_write, true", "on, false", "remote_apply, false"})
    void the_effective_synchronous_commit_must_wait_for_a_flush(String value, boolean tooLow) {
        hasAgent = true;
        check.polled("db-0", new CommitSettings.Read(value, NAMES));

        sees(COUNTED);

        assertEquals(tooLow, check.notWaiting().isPresent());
    }

    @Test
    void without_an_agent_the_value_in_the_dynamic_configuration_counts() {
        configured = new Observation.SyncStandbyNames(Optional.of(NAMES), true, false, Optional.of("local"));

        sees(COUNTED);

        assertEquals(
                Optional.of("synchronous_commit is local on db-0: set it to on, also where ALTER DATABASE has set it"),
                check.notWaiting());
    }

    @Test
    void a_login_shows_emptied_names_while_no_standby_streams() {
        hasAgent = true;
        check.polled("db-0", new CommitSettings.Read("on", ""));

        seesFor(Duration.ofSeconds(2), Followers.UNKNOWN);

        assertTrue(check.notWaiting().isPresent());
    }

    @Test
    void a_failed_poll_does_not_undo_the_last_answer() {
        hasAgent = true;
        check.polled("db-0", new CommitSettings.Read("off", NAMES));
        check.polled("db-0", new CommitSettings.Unknown("no answer"));

        sees(COUNTED);

        assertTrue(check.notWaiting().isPresent());
        assertEquals(Optional.of("no answer"), check.pollFailure());
    }

    private void seesFor(Duration time, Followers followers) {
        for (long second = 0; second < time.toSeconds(); second++) {
            sees(followers);
            clock.passes(Duration.ofSeconds(1));
        }
    }

    private void sees(Followers followers) {
        var primary = new Member.Running(
                "db-0",
                "10.0.0.1",
                Member.Role.PRIMARY,
                1,
                new Lsn(1000),
                false,
                Optional.empty(),
                Optional.empty(),
                true,
                followers);
        var timing = PatroniFence.timing(Duration.ofSeconds(20), Duration.ofSeconds(2), Duration.ofSeconds(3));
        var settings = new Observation.Settings(
                timing,
                false,
                false,
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Observation.Writes.OPEN,
                configured);
        check.seen(
                new Observation.Observed(clock.now(), List.of(primary), Optional.of(settings), Duration.ZERO),
                hasAgent,
                RELOAD);
    }
}
