package dev.siaga.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.cli.LostTransactions.Table;
import dev.siaga.cli.LostTransactions.Transaction;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LostTotalsTest {
    private static final String TOTALS = """
        {"transactions": 900, "allRows": true, "tableCount": 1,
         "tables": [{"name": "shop.public.orders", "inserted": 900, "updated": 7, "deleted": 0}]}""";
    private static final Transaction ONE =
            new Transaction(7301, "2026-11-20T12:00:00Z", List.of(new Table("shop.public.orders", 1, 0, 0)), false);

    @Test
    void the_list_begins_with_the_totals_of_all_transactions_also_if_it_has_only_the_first() {
        assertEquals(
                List.of(
                        "db-0 in jakarta had committed 900 transactions that the primary of epoch 2 lacks",
                        "TABLE INSERTED UPDATED DELETED",
                        "shop.public.orders 900 7 0",
                        "",
                        "XID COMMITTED TABLE INSERTED UPDATED DELETED"),
                lines(LostTotals.parse(TOTALS)).subList(0, 5));
    }

    @Test
    void wal_that_was_not_read_to_its_end_gives_lower_bounds() {
        LostTotals totals = LostTotals.parse(
                TOTALS.replace("transactions", "transactionsAtLeast").replace("true", "false"));

        assertTrue(lines(totals).getFirst().contains("at least 900 transactions"));
        assertEquals(
                "shop.public.orders at least 900 at least 7 at least 0",
                lines(totals).get(2));
        assertTrue(totals.json().path("countAtLeast").asBoolean());
    }

    @Test
    void a_list_without_totals_is_added_up_as_a_lower_bound() {
        assertEquals(
                new LostTotals(2, false, false, List.of(new Table("shop.public.orders", 2, 0, 0))),
                LostTotals.of(List.of(ONE, ONE), Optional.of(2L)));
    }

    @Test
    void totals_that_can_not_be_read_are_an_error() {
        assertThrows(Problem.class, () -> LostTotals.parse("{"));
    }

    private static List<String> lines(LostTotals totals) {
        return new LostTransactions(2L, "jakarta", "db-0", "/kept", 1L, "2026-11-27T12:00:00Z", totals, List.of(ONE))
                .lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .toList();
    }
}
