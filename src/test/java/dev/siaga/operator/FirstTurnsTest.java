package dev.siaga.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FirstTurnsTest {
    private boolean busy = true;
    private long millis = -5000;
    private final FirstTurns turns =
            new FirstTurns(() -> busy, () -> Duration.ofMillis(millis).toNanos());
    private final List<FirstTurns.Resource> all =
            Stream.generate(turns::initState).limit(300).toList();

    @Test
    void ten_begin_in_each_second() {
        assertEquals(1, passing());
        millis += 1000;
        assertEquals(11, passing());
        millis += 28_900;
        assertEquals(300, passing());
    }

    @Test
    void nobody_waits_long_for_an_operator_that_has_calmed_down() {
        passing();
        assertEquals(Duration.ofSeconds(2), turns.isLimited(all.getLast()).orElseThrow());

        busy = false;
        assertEquals(300, passing());
    }

    @Test
    void later_turns_never_wait() {
        busy = false;
        passing();

        busy = true;
        assertEquals(300, passing());
    }

    private long passing() {
        return all.stream()
                .filter(resource -> turns.isLimited(resource).isEmpty())
                .count();
    }
}
