package dev.siaga.rules.failover.switchover;

import static dev.siaga.rules.failover.Given.BANDUNG;
import static dev.siaga.rules.failover.Given.JAKARTA;
import static dev.siaga.rules.failover.Given.NOW;
import static dev.siaga.rules.failover.Given.SURABAYA;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.model.EpochRecord;
import dev.siaga.rules.failover.model.Quorum;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PoolerPauseTest {
    @Test
    void a_pause_lasts_while_the_switchover_is_under_way_although_the_old_primary_still_writes() {
        Quorum quorum = switching(Duration.ofSeconds(1));

        assertTrue(PoolerPause.underWay(quorum, NOW).isPresent());
        assertTrue(PoolerPause.lasts(quorum, NOW, () -> true));
    }

    @Test
    void after_the_switchover_or_its_cancellation_it_lasts_until_writes_are_accepted() {
        Quorum quorum = cancelled();

        assertTrue(PoolerPause.underWay(quorum, NOW).isEmpty());
        assertTrue(PoolerPause.lasts(quorum, NOW, () -> false));
        assertFalse(PoolerPause.lasts(quorum, NOW, () -> true));
    }

    @Test
    void it_ends_after_a_minute_whatever_has_become_of_the_switchover() {
        Quorum quorum = switching(PoolerPause.LONGEST);

        assertTrue(PoolerPause.underWay(quorum, NOW).isEmpty());
        assertFalse(PoolerPause.lasts(quorum, NOW, () -> false));
        assertFalse(PoolerPause.lasts(cancelled(), NOW.plus(PoolerPause.LONGEST), () -> false));
    }

    @Test
    void it_ends_when_the_quorum_is_lost_but_not_before_a_new_operator_has_asked_it() {
        assertFalse(PoolerPause.lasts(new Quorum.Unreachable("silent", Duration.ZERO, false), NOW, () -> false));
        assertTrue(PoolerPause.lasts(new Quorum.Unreachable("not asked", Duration.ZERO, true), NOW, () -> false));
    }

    private static Quorum switching(Duration since) {
        return Given.in(SURABAYA)
                .holder(JAKARTA, 3)
                .handover(BANDUNG, since)
                .snapshot()
                .quorum();
    }

    private static Quorum cancelled() {
        EpochRecord record =
                Given.record(3, JAKARTA).handing(new EpochRecord.Handover(BANDUNG, "one", NOW.minusSeconds(5), true));
        return Given.in(SURABAYA)
                .holder(JAKARTA, 3)
                .record(record.handed())
                .snapshot()
                .quorum();
    }
}
