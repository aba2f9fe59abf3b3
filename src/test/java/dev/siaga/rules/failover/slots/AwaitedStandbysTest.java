package dev.siaga.rules.failover.slots;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.failover.model.Lsn;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AwaitedStandbysTest {
    private static final Set<String> MEMBERS = Set.of("bandung-0", "bandung-1");
    private static final Map<String, String> BANDUNG = Map.of("bandung-0", "siaga_bandung");
    private static final Set<String> LISTED = Set.of("siaga_bandung");

    private final AwaitedStandbys standbys = new AwaitedStandbys();

    @Test
    void a_standby_is_recorded_only_when_it_has_what_consumers_could_read_before_they_waited() {
        AwaitedStandbys.Plan first = at(0, Map.of(), 100, Set.of(), stream("bandung-0", 100));
        assertEquals(Map.of(), first.awaited());
        assertEquals(LISTED, first.settings().waitsFor());

        assertEquals(
                Map.of(), at(1, Map.of(), 200, LISTED, stream("bandung-0", 200)).awaited());
        assertEquals(
                Map.of(), at(2, Map.of(), 300, LISTED, stream("bandung-0", 199)).awaited());
        assertEquals(
                BANDUNG, at(3, Map.of(), 400, LISTED, stream("bandung-0", 200)).awaited());
    }

    @Test
    void one_that_is_away_holds_consumers_up_for_ten_seconds() {
        assertEquals(LISTED, at(0, BANDUNG, 100, LISTED).settings().waitsFor());
        assertEquals(BANDUNG, at(9, BANDUNG, 100, LISTED).awaited());

        assertEquals(
                new AwaitedStandbys.Plan(Map.of(), SlotSettings.of(SlotSettings.Mode.SERVE)),
                at(10, BANDUNG, 100, LISTED));
    }

    @Test
    void one_that_postgresql_no_longer_waits_for_is_forgotten_at_once() {
        assertEquals(
                Map.of(),
                at(0, BANDUNG, 100, Set.of(), stream("bandung-0", 100)).awaited());
    }

    @Test
    void a_slot_proves_nothing_of_the_leader_that_had_it_before() {
        assertEquals(
                Map.of(), at(0, BANDUNG, 100, LISTED, stream("bandung-1", 50)).awaited());
        assertEquals(
                Set.of("bandung-1"),
                at(1, Map.of(), 150, LISTED, stream("bandung-1", 100)).awaited().keySet());
    }

    @Test
    void consumers_wait_neither_for_a_standby_that_is_far_behind_nor_for_a_stranger() {
        assertEquals(
                Set.of(),
                at(0, Map.of(), 1L << 30, Set.of(), stream("bandung-0", 0))
                        .settings()
                        .waitsFor());
        assertEquals(
                Set.of(),
                at(1, Map.of(), 100, Set.of(), stream("pg_receivewal", 100))
                        .settings()
                        .waitsFor());
    }

    private AwaitedStandbys.Plan at(
            int second,
            Map<String, String> recorded,
            long position,
            Set<String> listed,
            SlotReport.Standby... streams) {
        var report = new SlotReport(
                180_006,
                true,
                1,
                new Lsn(position),
                new SlotSettings(SlotSettings.Mode.SERVE, listed),
                List.of(),
                List.of(streams));
        return standbys.next(report, MEMBERS, recorded, Instant.ofEpochSecond(second));
    }

    private static SlotReport.Standby stream(String member, long flushed) {
        return new SlotReport.Standby(member, "siaga_bandung", new Lsn(flushed));
    }
}
