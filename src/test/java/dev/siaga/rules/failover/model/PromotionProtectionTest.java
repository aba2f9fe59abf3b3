package dev.siaga.rules.failover.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.adapter.patroni.PatroniFence;
import dev.siaga.rules.failover.Given;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromotionProtectionTest {
    /** From the permit's end to the promotion of another city, without what an immediate stop and the hook's own turn take. */
    private static final Duration MOST = Duration.ofSeconds(7);

    @Test
    void the_hook_covers_when_it_ends_a_promotion_in_time() {
        assertEquals(
                new PromotionProtection.Hook(MOST),
                cover("python3 /etc/patroni/guard-promotion.py --scope orders-db --data /data --after 7"));
        assertEquals(
                new PromotionProtection.TooSlow(Duration.ofSeconds(8), MOST),
                cover("/hooks/guard-promotion.py --after=8 --scope orders-db --data /data"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/hooks/fence-others.sh --after 5",
                "/hooks/guard-promotion.py --scope orders-db --data /data",
                "/hooks/guard-promotion.py --after soon",
                ""
            })
    void another_program_covers_nothing(String program) {
        assertEquals(new PromotionProtection.NoHook(MOST), cover(program));
    }

    @Test
    void no_hook_at_all_covers_nothing() {
        assertEquals(
                new PromotionProtection.NoHook(MOST),
                PatroniFence.promotionProtection(seen(Optional.empty()), Given.TIMING));
    }

    @Test
    void nothing_is_known_of_a_city_whose_members_tell_nothing() {
        assertEquals(
                new PromotionProtection.Unknown(),
                PatroniFence.promotionProtection(new Observation.Missing("no answer"), Given.TIMING));
    }

    private static PromotionProtection cover(String program) {
        return PatroniFence.promotionProtection(seen(Optional.of(program)), Given.TIMING);
    }

    private static Observation seen(Optional<String> prePromote) {
        Observation.Settings settings = new Observation.Settings(
                Given.PATRONI,
                false,
                false,
                Optional.empty(),
                Duration.ZERO,
                Optional.empty(),
                Observation.Writes.OPEN,
                new Observation.Scripts(Optional.empty(), prePromote),
                Observation.SyncStandbyNames.NOBODY);
        return new Observation.Observed(Instant.EPOCH, List.of(), Optional.of(settings), Duration.ZERO);
    }
}
