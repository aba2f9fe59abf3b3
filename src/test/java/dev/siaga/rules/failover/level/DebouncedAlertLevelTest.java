package dev.siaga.rules.failover.level;

import static dev.siaga.rules.words.SiagaLevel.NORMAL;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_1;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_2;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_3;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.Given;
import dev.siaga.rules.failover.fencing.FenceCheck;
import dev.siaga.rules.failover.model.Heartbeat;
import dev.siaga.rules.failover.model.Lsn;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DebouncedAlertLevelTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");
    private static final Duration CALM = Duration.ofSeconds(10);

    private DebouncedAlertLevel course = DebouncedAlertLevel.at(seen(NORMAL, "noon"), NOON);

    @Test
    void worse_is_told_at_once_and_better_when_it_stays_so() {
        assertEquals(SIAGA_1, at(5, SIAGA_1));
        assertEquals(SIAGA_1, at(6, SIAGA_3));
        assertEquals(SIAGA_1, at(15, SIAGA_3));
        assertEquals(SIAGA_3, at(16, SIAGA_3));
        assertEquals(SIAGA_3, at(20, NORMAL));
        assertEquals(NORMAL, at(30, NORMAL));
    }

    /** As it was while Jakarta came back: five changes within twelve seconds. */
    @Test
    void a_city_that_returns_is_told_once() {
        at(0, SIAGA_2);
        for (int second = 1; second < 100; second++) {
            assertEquals(SIAGA_2, at(second, second % 5 == 0 ? SIAGA_2 : second % 2 == 0 ? SIAGA_3 : NORMAL));
        }
    }

    @Test
    void a_level_is_told_with_the_reasons_for_which_it_was_seen() {
        at(5, SIAGA_2);
        at(6, SIAGA_2);

        assertEquals(List.of("at 6"), course.told().reasons());
    }

    @Test
    void a_reason_that_has_ended_says_so_while_its_level_is_still_told() {
        var noPrimary = "bandung has the primary role but runs no primary";
        var silent = "jakarta sends no heartbeat";
        var ended = "a moment ago: ";
        at(5, new AlertLevel(SIAGA_1, List.of(noPrimary, silent)));

        at(6, seen(SIAGA_2, silent));
        assertEquals(new AlertLevel(SIAGA_1, List.of(ended + noPrimary, silent)), course.told());
        at(7, new AlertLevel(NORMAL, List.of()));
        assertEquals(List.of(ended + noPrimary, ended + silent), course.told().reasons());
        at(8, seen(SIAGA_2, silent));
        assertEquals(List.of(ended + noPrimary, silent), course.told().reasons());
        at(16, seen(SIAGA_2, silent));
        assertEquals(seen(SIAGA_2, silent), course.told());
    }

    @Test
    void the_loss_of_normal_is_remembered_until_it_is_back() {
        at(5, SIAGA_3);
        at(7, SIAGA_1);
        assertEquals(NOON.plusSeconds(5), course.leftNormal());
        at(20, NORMAL);
        at(30, NORMAL);
        at(40, SIAGA_2);
        assertEquals(NOON.plusSeconds(40), course.leftNormal());
    }

    @Test
    void the_upgrade_of_an_operator_is_no_news() {
        assertEquals(NORMAL, told(saying(FenceCheck.UNCHECKED)));
    }

    @Test
    void it_hides_no_lost_city_and_no_lost_primary() {
        assertEquals(SIAGA_2, told(saying(FenceCheck.UNCHECKED).without(Given.SURABAYA)));
        assertEquals(SIAGA_1, told(saying(FenceCheck.UNCHECKED).holderGone(Duration.ZERO)));
    }

    @Test
    void nor_does_it_heal_a_fence() {
        assertEquals(SIAGA_2, told(saying("failsafe_mode")));
        assertEquals(SIAGA_2, told(saying(FenceCheck.UNCHECKED)));
    }

    private SiagaLevel told(Given estate) {
        course = course.seen(estate.snapshot(), Duration.ZERO);
        return course.told().level();
    }

    private static Given saying(String ofBandungsFence) {
        return Given.in(Given.JAKARTA)
                .heartbeat(new Heartbeat(
                        Given.BANDUNG,
                        Heartbeat.Role.STANDBY,
                        2,
                        2,
                        Optional.of(Given.SYSTEM),
                        1,
                        new Lsn(1000),
                        1,
                        Given.GRACE,
                        0,
                        1,
                        Optional.of(ofBandungsFence)));
    }

    private SiagaLevel at(int second, SiagaLevel level) {
        return at(second, seen(level, "at " + second));
    }

    private SiagaLevel at(int second, AlertLevel readiness) {
        course = course.seen(readiness, NOON.plusSeconds(second), CALM);
        return course.told().level();
    }

    private static AlertLevel seen(SiagaLevel level, String reason) {
        return new AlertLevel(level, List.of(reason));
    }
}
