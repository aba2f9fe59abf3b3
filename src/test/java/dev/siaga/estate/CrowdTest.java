package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.FailoverDecision;
import dev.siaga.rules.failover.Quorum;
import dev.siaga.rules.failover.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CrowdTest {
    @Test
    void half_a_minute_grows_from_thirty_estates_on_and_stays_below_two() {
        assertEquals(
                List.of(30L, 30L, 60L, 90L, 90L),
                IntStream.of(0, 30, 60, 90, 1000)
                        .mapToObj(estates -> new Crowd(estates)
                                .stretched(Duration.ofSeconds(30))
                                .toSeconds())
                        .toList());
    }

    @Test
    void only_many_estates_sit_a_silence_out_and_only_as_long_as_an_election_takes() {
        var hold = new FailoverDecision.Hold(Reason.QUORUM_UNREACHABLE, "no answer");

        assertTrue(new Crowd(31).sitsOut(silent(4), hold));
        assertFalse(new Crowd(31).sitsOut(silent(5), hold));
        assertFalse(new Crowd(30).sitsOut(silent(0), hold));
    }

    @Test
    void the_fence_never_waits_for_that() {
        var expel = new FailoverDecision.Expel(List.of("a"), Instant.EPOCH, Reason.SILENT_MEMBERS, "frozen");

        assertFalse(new Crowd(300).sitsOut(silent(0), expel));
    }

    private static Quorum silent(int seconds) {
        return new Quorum.Unreachable("no answer", Duration.ofSeconds(seconds), false);
    }
}
