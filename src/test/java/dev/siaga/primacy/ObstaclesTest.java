package dev.siaga.primacy;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ObstaclesTest {
    private final Obstacles obstacles = new Obstacles();

    @Test
    void what_passes_at_the_next_try_is_no_warning_however_often_it_comes() {
        for (int second = 0; second < 60; second += 10) {
            assertFalse(warns("Promote", second));
            done("Promote", second + 1);
        }
    }

    @Test
    void what_lasts_is_one_though_other_decisions_come_between() {
        assertFalse(warns("Promote", 0));
        done("Hold", 5);
        assertFalse(warns("Follow", 10));
        assertFalse(warns("Promote", 14));

        assertTrue(warns("Promote", 15));
    }

    @Test
    void an_act_that_was_not_needed_again_begins_anew_at_the_next_move() {
        assertFalse(warns("WriteReceipts", 0));

        assertFalse(warns("WriteReceipts", 600));
    }

    @Test
    void a_planned_wait_does_not_count() {
        Duration grace = Duration.ofSeconds(32);
        assertFalse(warns("MarkStandby", grace, 0));
        assertFalse(warns("MarkStandby", grace, 46));

        assertTrue(warns("MarkStandby", grace, 47));
    }

    private boolean warns(String act, int second) {
        return warns(act, Duration.ZERO, second);
    }

    private boolean warns(String act, Duration planned, int second) {
        return obstacles
                .lasting(act, Optional.of("the quorum did not take it"), planned, Instant.ofEpochSecond(second))
                .isPresent();
    }

    private void done(String act, int second) {
        obstacles.lasting(act, Optional.empty(), Duration.ZERO, Instant.ofEpochSecond(second));
    }
}
