package dev.siaga.cli.imports;

import dev.siaga.cli.imports.Expression.Call;
import dev.siaga.cli.imports.Expression.Range;
import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.ImportedLevels.Harvest;
import dev.siaga.rules.slo.Indicator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A query of a file that is imported.
 *
 * @param path the field in which it stands
 */
record Query(String path, String text, Expression tree) {
    static final String ONE_SUM =
            "one ServiceSLO sums over all series: write one for each value, with a matcher for it";

    /** Empty, and the service level is refused, if it is missing or isn't PromQL. */
    static Optional<Query> read(String path, Optional<String> text, Harvest harvest) {
        if (text.isEmpty()) {
            harvest.refused(path, "it is missing");
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new Query(path, PromQlParser.withPlainPlaceholder(text.get()), PromQlParser.parse(text.get())));
        } catch (IllegalArgumentException e) {
            harvest.refused(path, "it isn't PromQL: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** Reports the first grouping among the queries of one service level. */
    static void reportGrouping(Harvest harvest, Query... queries) {
        Stream.of(queries)
                .filter(query -> Counter.grouping(query.tree()).isPresent())
                .findFirst()
                .ifPresent(query -> harvest.lost(
                        query.path(),
                        "%s is lost, because %s"
                                .formatted(Counter.grouping(query.tree()).orElseThrow(), ONE_SUM)));
    }

    /** Whether it works for every window. A recorded series with the window in its name exists only for some. */
    boolean takesAnyWindow() {
        return tree.nodes().anyMatch(Query::coversWindow)
                && tree.nodes()
                        .noneMatch(node -> node instanceof Selector selector
                                && selector.metric().contains(Indicator.Queries.WINDOW));
    }

    /** Whether its result is a rate or a level. Otherwise it is a number of events, which grows with the window. */
    boolean perSecond() {
        Set<String> counting = Set.of("increase", "delta", "sum_over_time", "count_over_time", "changes", "resets");
        return tree.nodes()
                .noneMatch(node -> node instanceof Call call
                        && counting.contains(call.name())
                        && call.children().stream().anyMatch(Query::coversWindow));
    }

    private static boolean coversWindow(Expression node) {
        return node instanceof Range range && range.range().contains(Indicator.Queries.WINDOW);
    }
}
