package dev.siaga.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.etcd.Revision;
import dev.siaga.operator.TurnedClock;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The quorum chooses a leader. Meanwhile the own city's member says that it has come to revision 100. */
class RenewalSightTest {
    private static final Revision GLIMPSED = new Revision("first", 100);

    private final TurnedClock clock = new TurnedClock();
    private final RenewalSight sight = new RenewalSight(clock);

    @ParameterizedTest
    @CsvSource({
        // what the majority says then: cluster, revision, that of the record; after how long; the record's age
        "first, 104, 100, 3, 3",
        "first, 100, 98, 3, 3",
        "first, 104, 101, 3, 0",
        "restored, 104, 98, 3, 0",
        "first, 99, 98, 3, 0",
        "first, 104, 98, 6, 0"
    })
    void a_renewal_counts_from_the_glimpse_only_if_that_member_had_it(
            String cluster, long revision, long written, int after, int age) {
        glimpse();
        clock.passes(Duration.ofSeconds(after));

        says(new Revision(cluster, revision), written);

        assertEquals(Duration.ofSeconds(age), sight.age());
    }

    @Test
    void a_glimpse_is_forgotten_with_the_next_answer_and_with_a_rebuilt_quorum() {
        glimpse();
        says(GLIMPSED, 90);
        clock.passes(Duration.ofSeconds(1));
        says(GLIMPSED, 95);
        assertEquals(Duration.ZERO, sight.age());

        glimpse();
        clock.passes(Duration.ofSeconds(1));
        sight.forget();
        says(GLIMPSED, 95);
        assertEquals(Duration.ZERO, sight.age());
    }

    @Test
    void the_member_is_asked_only_while_an_answer_is_late_and_an_election_may_explain_it() {
        assertFalse(sight.wantsGlimpse());
        sight.asked(clock.nanoTime());
        assertFalse(sight.wantsGlimpse());
        clock.passes(Duration.ofMillis(300));
        assertTrue(sight.wantsGlimpse());
        clock.passes(QuorumCache.ELECTION);
        assertFalse(sight.wantsGlimpse());
    }

    private void glimpse() {
        sight.asked(clock.nanoTime());
        clock.passes(Duration.ofMillis(300));
        sight.glimpsed(GLIMPSED);
        assertFalse(sight.wantsGlimpse(), "once is enough");
    }

    private void says(Revision now, long written) {
        var epoch = GivenEstate.epoch(GivenEstate.JAKARTA, 1);
        sight.said(clock.nanoTime(), now, GivenEstate.reading(Map.of("epoch", epoch), written));
    }
}
