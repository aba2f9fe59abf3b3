package dev.siaga.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;

/** A table as kubectl prints them: aligned, without lines. Cells may carry picocli's markup for colours, which takes no room. */
final class Columns {
    private static final String GAP = "   ";

    private final List<List<String>> rows = new ArrayList<>();

    Columns(String... headings) {
        this(List.of(headings));
    }

    Columns(List<String> headings) {
        rows.add(List.copyOf(headings));
    }

    Columns row(String... cells) {
        return row(List.of(cells));
    }

    Columns row(List<String> cells) {
        rows.add(List.copyOf(cells));
        return this;
    }

    /** The lines, with markup; none when there are no rows below the headings. */
    List<String> lines() {
        return rows.size() == 1
                ? List.of()
                : aligned(rows.getFirst().size(), rows::stream).toList();
    }

    /** For a table that is too long to hold. Its rows, of which the first has the headings, are asked for twice. */
    static Stream<String> aligned(int columns, Supplier<Stream<List<String>>> rows) {
        int[] widths = new int[columns];
        rows.get().forEach(row -> Arrays.setAll(widths, column -> Math.max(widths[column], width(row.get(column)))));
        return rows.get().map(row -> {
            var line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                line.append(cell).repeat(' ', widths[column] - width(cell)).append(GAP);
            }
            return line.toString().stripTrailing();
        });
    }

    private static int width(String cell) {
        return Words.rendered(cell, Ansi.OFF).length();
    }
}
