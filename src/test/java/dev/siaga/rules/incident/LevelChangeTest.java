package dev.siaga.rules.incident;

import static dev.siaga.rules.words.SiagaLevel.NORMAL;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_1;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_2;
import static dev.siaga.rules.words.SiagaLevel.SIAGA_3;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.words.Severity;
import dev.siaga.rules.words.SiagaLevel;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LevelChangeTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    @Test
    void normalIsToldToWhoeverTheLevelBeforeConcerned() {
        var routes = new RoutingTable(
                List.of(route(Severity.SEV1, "phone"), route(Severity.SEV3, "chat"), route(Severity.SEV4, "archive")));

        assertEquals(Set.of("archive", "phone"), change(SIAGA_1, NORMAL).recipients(routes));
        assertEquals(Set.of("chat", "phone"), change(SIAGA_3, SIAGA_1).recipients(routes));
    }

    @Test
    void normalIsTheEndOfWhatTheLossOfItBegan() {
        Notice lost = Notice.of(change(NORMAL, SIAGA_2), true);
        Notice back = Notice.of(change(SIAGA_2, NORMAL), true);

        assertEquals(lost.incident(), back.incident());
        assertEquals("orders is at Siaga 2", lost.title());
        assertEquals(Phase.DECLARED, lost.phase());
        assertEquals(Severity.SEV2, lost.severity());
        assertEquals(Phase.RESOLVED, back.phase());
        assertEquals("From Siaga 2 to Normal, as jakarta sees it: bandung sends no heartbeat", back.text());
    }

    @Test
    void a_sink_that_a_better_level_no_longer_concerns_hears_an_end() {
        var routes = new RoutingTable(List.of(route(Severity.SEV1, "phone"), route(Severity.SEV3, "chat")));
        LevelChange better = change(SIAGA_1, SIAGA_3);

        assertEquals(Set.of("chat", "phone"), better.recipients(routes));
        assertEquals(
                Purpose.END, Notice.of(better, better.concerns("phone", routes)).purpose());
        assertEquals(
                Purpose.NEWS, Notice.of(better, better.concerns("chat", routes)).purpose());
    }

    private static LevelChange change(SiagaLevel before, SiagaLevel level) {
        return new LevelChange(
                "estate",
                "orders",
                "jakarta",
                List.of("jakarta", "bandung", "surabaya"),
                before,
                level,
                NOON.plusSeconds(60),
                NOON,
                List.of("bandung sends no heartbeat"));
    }

    private static RoutingTable.Route route(Severity severity, String sink) {
        return new RoutingTable.Route(List.of(severity), List.of(), List.of(), List.of(sink), List.of());
    }
}
