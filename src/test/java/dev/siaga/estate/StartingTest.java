package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.QuorumAnswer;
import dev.siaga.operator.TurnedClock;
import dev.siaga.rules.failover.fencing.FenceCheck;
import dev.siaga.rules.failover.level.AlertLevel;
import dev.siaga.rules.failover.level.DebouncedAlertLevel;
import dev.siaga.rules.failover.model.Permit;
import dev.siaga.rules.failover.model.Quorum;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartingTest {
    private final TurnedClock clock = new TurnedClock();
    private final EstateState estate = GivenEstate.at(clock);

    @ParameterizedTest
    @CsvSource({"false,true,true", "true,false,true", "true,true,false"})
    void it_is_awaited_until_the_quorum_the_permit_and_the_members_are_all_known(
            boolean quorum, boolean permit, boolean members) {
        learns(quorum, permit, members);
        assertTrue(estate.isStarting());

        learns(!quorum, !permit, !members);
        assertFalse(estate.isStarting());
    }

    @Test
    void a_quorum_is_silent_when_it_was_asked_twice_in_vain() {
        learns(false, true, true);

        GivenEstate.silent(estate, "no answer in 3 s");
        assertTrue(estate.isStarting());
        assertEquals(SiagaLevel.NORMAL, toldAfterNormal());

        GivenEstate.silent(estate, "no answer in 3 s");
        assertFalse(estate.isStarting());
        assertEquals(SiagaLevel.SIAGA_1, toldAfterNormal());
    }

    @Test
    void one_that_has_answered_is_silent_at_the_first_question_that_fails() {
        learns(true, true, true);

        GivenEstate.silent(estate, "no answer in 3 s");

        assertFalse(estate.isStarting());
        assertEquals(SiagaLevel.SIAGA_1, toldAfterNormal());
    }

    @Test
    void a_first_write_that_comes_too_late_is_no_news_but_a_second_is() {
        clock.passes(Duration.ofSeconds(10));
        learns(true, true, true);

        writeFails("no answer in 3 s");
        assertInstanceOf(
                Quorum.Unreachable.class,
                estate.quorum().quorum(estate.estate().timing()),
                "nobody goes by it meanwhile");
        assertEquals(SiagaLevel.NORMAL, toldAfterNormal());

        writeFails("no answer in 3 s");
        assertEquals(SiagaLevel.SIAGA_1, toldAfterNormal());
    }

    @Test
    void a_full_quorum_is_news_at_the_first_write() {
        learns(true, true, true);

        writeFails("etcdserver: mvcc: database space exceeded");

        assertEquals(SiagaLevel.SIAGA_1, toldAfterNormal());
    }

    @Test
    void what_never_gets_known_is_not_awaited_for_ever() {
        clock.passes(Duration.ofSeconds(14));
        assertTrue(estate.isStarting());
        assertEquals(SiagaLevel.NORMAL, toldAfterNormal());

        clock.passes(Duration.ofSeconds(1));
        assertFalse(estate.isStarting());
        assertEquals(SiagaLevel.SIAGA_1, toldAfterNormal());
    }

    @Test
    void nor_is_a_check_of_the_fence_that_fails_again_and_again() {
        clock.passes(Duration.ofHours(1)); // a dry run has no fence
        estate.guard().checking();
        clock.passes(Duration.ofSeconds(14));
        estate.guard().checking();
        assertEquals(Optional.of(FenceCheck.UNCHECKED), estate.guard().fault());

        clock.passes(Duration.ofSeconds(1));
        assertTrue(estate.guard().fault().orElseThrow().contains("can't be checked"));
        estate.guard().seen(Optional.empty());
        assertEquals(Optional.empty(), estate.guard().fault());
    }

    private SiagaLevel toldAfterNormal() {
        return DebouncedAlertLevel.at(new AlertLevel(SiagaLevel.NORMAL, List.of()), clock.now())
                .seen(estate.snapshot(clock.now()), Duration.ZERO)
                .told()
                .level();
    }

    private void writeFails(String why) {
        estate.quorum()
                .wrote(
                        new QuorumAnswer.Unavailable<>(why, true),
                        estate.estate().timing());
    }

    private void learns(boolean quorum, boolean permit, boolean members) {
        if (quorum) {
            GivenEstate.hears(estate, Map.of());
        }
        if (permit) {
            estate.permitLearned(new Permit.Absent());
        }
        if (members) {
            estate.observed(GivenEstate.look(clock.now(), true));
        }
    }
}
