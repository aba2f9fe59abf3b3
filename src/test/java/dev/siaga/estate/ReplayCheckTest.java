package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.MemberStatus;
import dev.siaga.adapter.patroni.PatroniIdentity;
import dev.siaga.adapter.patroni.Role;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.failover.model.Member;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayCheckTest {
    private static final Lsn REPLAYED = new Lsn(100);

    private final TurnedClock clock = new TurnedClock();
    private final ReplayCheck check = new ReplayCheck(clock);
    private String start = "10:00";
    private boolean paused;

    @Test
    void a_standby_that_has_streamed_reports_all_that_it_has_until_it_restarts() {
        answers(REPLAYED, true);
        answers(REPLAYED, false);
        assertFalse(replaying());

        start = "10:05";
        answers(REPLAYED, false);
        assertTrue(replaying());
    }

    @Test
    void a_received_position_of_its_own_shows_that_it_has_asked_for_a_stream() {
        answers(Lsn.ZERO, false);

        assertFalse(replaying());
    }

    @ParameterizedTest
    @CsvSource({"false, false, false", "true, false, true", "false, true, true"})
    void a_position_that_stands_still_is_the_end_unless_replay_is_paused_or_delayed(
            boolean isPaused, boolean delayed, boolean mayHaveMore) {
        paused = isPaused;
        check.delayed(delayed);
        answers(REPLAYED, false);
        clock.passes(ReplayCheck.STILL);

        answers(REPLAYED, false);

        assertEquals(mayHaveMore, replaying());
    }

    private boolean replaying() {
        return check.replaying(GivenEstate.look(clock.now(), true, GivenEstate.runs(Member.Role.STANDBY_LEADER)))
                .contains("a");
    }

    private void answers(Lsn received, boolean streams) {
        check.answered(
                "a",
                new MemberStatus(
                        "running",
                        Role.STANDBY_LEADER,
                        OptionalLong.of(1),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(received),
                        Optional.of(REPLAYED),
                        Optional.empty(),
                        paused,
                        Optional.of("streaming").filter(_ -> streams),
                        List.of(),
                        false,
                        false,
                        false,
                        false,
                        Optional.empty(),
                        OptionalInt.empty(),
                        new PatroniIdentity("4.1.5", "orders-db", "a"),
                        true,
                        Optional.empty(),
                        Optional.of(start)));
    }
}
