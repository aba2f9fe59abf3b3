package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class AbsenceTest {
    @Test
    void the_time_of_polls_that_prove_nothing_does_not_count() {
        var absence = new Absence(0);
        absence.seen(seconds(2));

        absence.skip(seconds(60));
        assertEquals(Duration.ofSeconds(2), absence.until(seconds(60)));
        absence.seen(seconds(61));
        assertEquals(Duration.ofSeconds(3), absence.until(seconds(61)));
    }

    private static long seconds(long count) {
        return Duration.ofSeconds(count).toNanos();
    }
}
