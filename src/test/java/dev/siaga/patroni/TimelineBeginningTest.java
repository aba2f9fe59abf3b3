package dev.siaga.patroni;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.adapter.patroni.HistoryEntry;
import dev.siaga.adapter.patroni.Role;
import dev.siaga.rules.failover.model.Lsn;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** After a clone or an upgrade, a city's next primary may have a timeline number that an earlier one had. */
class TimelineBeginningTest extends ObservedCity {
    @Test
    void where_a_timeline_began_is_known_only_while_the_city_has_a_primary() {
        var ended = new HistoryEntry(1, new Lsn(50), "promoted", Optional.empty(), Optional.empty());
        jakarta.timeline().told(2, List.of(ended), Duration.ZERO);
        observer.poll(jakarta);
        assertTrue(jakarta.timeline().knows(2));

        patroni.leading = Role.STANDBY_LEADER;
        observer.poll(jakarta);

        assertFalse(jakarta.timeline().knows(2));
    }
}
