package dev.siaga.adapter.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.Lsn;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GuardReportTest {
    private static final String COPY = """
        {"folder": "/data/siaga-kept-wal/1-3000148", "fork": "1:0/3000148", "timeline": 1, "transactions": 2, "allRows": true,
         "createdAt": "2026-11-20T12:00:00Z", "expiresAt": "2026-11-27T12:00:00Z", "report": "db-0-lost-1-3000148",
         "tables": [{"name": "shop.public.orders", "inserted": 2, "updated": 1, "deleted": 0}]}""";

    @Test
    void a_copy_is_read_with_its_fork_and_its_totals() {
        GuardReport.WalCopy copy = copies(COPY).getFirst();

        assertEquals(new Lsn(0x3000148), copy.fork());
        assertEquals(Optional.of(2L), copy.transactions());
        assertEquals("shop.public.orders (2 inserted, 1 updated, 0 deleted)", copy.rows());
    }

    @Test
    void transactions_that_the_guard_could_not_read_are_unknown_and_not_zero() {
        assertEquals(
                Optional.empty(),
                copies(COPY.replace("\"transactions\": 2,", "")).getFirst().transactions());
    }

    @Test
    void rows_that_the_guard_may_have_missed_are_a_lower_bound_or_unknown() {
        String partly = COPY.replace("true", "false");

        assertEquals(
                "shop.public.orders (at least 2 inserted, 1 updated, 0 deleted)",
                copies(partly).getFirst().rows());
        assertEquals(
                "the changed rows are unknown",
                copies(partly.replaceAll("\\[.*]", "[]")).getFirst().rows());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no JSON", "7", "{\"fork\": \"1:0/0\", \"createdAt\": \"today\"}"})
    void what_can_not_be_read_is_no_copy(String text) {
        assertEquals(List.of(), copies(text));
    }

    @Test
    void only_an_id_that_a_guard_makes_goes_into_patronis_configuration() {
        assertTrue(GuardReport.waiting("a", Map.of("siaga.dev/rewind-waits", "{\"id\": \"db-0-6b3a\"}"))
                .isPresent());
        assertEquals(
                Optional.empty(), GuardReport.waiting("a", Map.of("siaga.dev/rewind-waits", "{\"id\": \"$(id)\"}")));
    }

    private static List<GuardReport.WalCopy> copies(String one) {
        return GuardReport.copies(Map.of("siaga.dev/kept-wal", "{\"copies\": [" + one + "]}"));
    }
}
