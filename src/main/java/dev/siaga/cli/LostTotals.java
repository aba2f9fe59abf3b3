package dev.siaga.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.cli.LostTransactions.Table;
import dev.siaga.cli.LostTransactions.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How many transactions were lost, and how many rows they changed in each table.
 *
 * @param allTransactions false if the count is only a lower bound
 * @param allRows the same for the rows and the tables
 * @param tables the one with the most changes first
 */
record LostTotals(long count, boolean allTransactions, boolean allRows, List<Table> tables) {
    static final String FILE = "totals.json";
    static final LostTotals NOTHING = new LostTotals(0, true, true, List.of());

    /** The guard's totals, which also cover the transactions that its ConfigMap has no room for. */
    static LostTotals parse(String text) {
        try {
            JsonNode told = Fields.tree(text.getBytes(StandardCharsets.UTF_8));
            return new LostTotals(
                    told.path(told.has("transactions") ? "transactions" : "transactionsAtLeast")
                            .asLong(),
                    told.has("transactions"),
                    told.path("allRows").asBoolean()
                            && told.path("tableCount").asInt()
                                    == told.path("tables").size(),
                    told.path("tables").valueStream().map(Table::of).toList());
        } catch (MalformedAnswer _) {
            throw new Problem("the ConfigMap with the totals can't be read: read the file %s of the copy instead"
                    .formatted(FILE));
        }
    }

    /** A list without totals doesn't say whether the WAL was read to its end. */
    static LostTotals of(List<Transaction> listed, Optional<Long> count) {
        if (count.equals(Optional.of(0L))) {
            return NOTHING;
        }
        List<Table> tables = listed.stream()
                .flatMap(one -> one.tables().stream())
                .collect(Collectors.toMap(Table::name, table -> table, LostTotals::sum))
                .values()
                .stream()
                .sorted(Comparator.comparingLong(
                                (Table table) -> -(table.inserted() + table.updated() + table.deleted()))
                        .thenComparing(Table::name))
                .toList();
        return new LostTotals(count.orElse((long) listed.size()), false, false, tables);
    }

    private static Table sum(Table a, Table b) {
        return new Table(a.name(), a.inserted() + b.inserted(), a.updated() + b.updated(), a.deleted() + b.deleted());
    }

    LostTotals asLowerBound() {
        return new LostTotals(count, false, false, tables);
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("count", count)
                .put("countAtLeast", !allTransactions)
                .put("rowsAtLeast", !allRows);
        json.putArray("tables").addAll(tables.stream().map(Table::json).toList());
        return json;
    }

    List<String> lines() {
        if (tables.isEmpty()) {
            return List.of(allRows ? "No row was changed." : "The changed rows are unknown.");
        }
        var columns = new Columns("TABLE", "INSERTED", "UPDATED", "DELETED");
        tables.forEach(table -> columns.row(
                Words.or(table.name()),
                rows(table.inserted(), allRows),
                rows(table.updated(), allRows),
                rows(table.deleted(), allRows)));
        List<String> lines = new ArrayList<>(columns.lines());
        if (!allRows) {
            lines.add("More rows and more tables may have been changed.");
        }
        return lines;
    }

    static String rows(long count, boolean all) {
        return (all ? "" : "at least ") + count;
    }
}
