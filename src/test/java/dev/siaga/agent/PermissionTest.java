package dev.siaga.agent;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PermissionTest {
    private static final long SECOND = 1_000_000_000L;

    private final Permission permission = new Permission(Duration.ofSeconds(5));

    @Test
    void there_is_none_before_the_first_answer() {
        assertFalse(permission.holdsAt(0));
    }

    /** A monotonic clock may have any value, and may overflow. */
    @ParameterizedTest
    @ValueSource(longs = {0, -7 * SECOND, Long.MAX_VALUE - SECOND})
    void it_ends_one_timeout_after_the_request_was_sent(long sent) {
        permission.answered(sent, true);

        assertTrue(permission.holdsAt(sent + 5 * SECOND - 1));
        assertFalse(permission.holdsAt(sent + 5 * SECOND));
    }

    @Test
    void a_refusal_ends_it_at_once_and_an_older_answer_does_not_bring_it_back() {
        permission.answered(0, true);
        permission.answered(2 * SECOND, false);
        permission.answered(SECOND, true);

        assertFalse(permission.holdsAt(2 * SECOND));
    }
}
