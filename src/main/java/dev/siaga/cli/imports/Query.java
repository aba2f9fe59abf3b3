package dev.siaga.cli.imports;

import dev.siaga.api.v1alpha1.ServiceIndicator;
import dev.siaga.cli.imports.Expression.Binary;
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

    private static final Set<String> COUNTING =
            Set.of("increase", "delta", "sum_over_time", "count_over_time", "changes", "resets");

    /** Empty, and the service level is refused, if it is missing, too long, or can't be parsed. */
    static Optional<Query> read(String path, Optional<String> text, Harvest harvest) {
        if (text.isEmpty()) {
            harvest.refused(path, "it is missing");
            return Optional.empty();
        }
        if (text.get().length() > ServiceIndicator.LONGEST_QUERY) {
            harvest.refused(path, tooLong(ServiceIndicator.LONGEST_QUERY));
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new Query(path, PromQlParser.withPlainPlaceholder(text.get()), PromQlParser.parse(text.get())));
        } catch (PromQlParser.Unsupported e) {
            harvest.refused(path, e.getMessage());
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            harvest.refused(path, "it isn't PromQL: " + e.getMessage());
            return Optional.empty();
        }
    }

    static String tooLong(int longest) {
        return "a query is longer than %d characters: shorten it, for example with a recording rule".formatted(longest);
    }

    /** For queries of which only the counter is kept. */
    static void reportInstantRate(Harvest harvest, Query... queries) {
        Stream.of(queries)
                .filter(query -> query.tree().calls(Set.of("irate")))
                .forEach(query -> harvest.lost(
                        query.path(), "irate reads only the last two samples, but Siaga counts the whole window"));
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
        return !growsWithWindow(tree);
    }

    /** A count of series doesn't grow, whatever their values do. */
    private static boolean growsWithWindow(Expression node) {
        if (node instanceof Call call && Set.of("count", "group").contains(call.name())) {
            return false;
        }
        for (Expression child : node.children()) {
            if (node instanceof Call call && COUNTING.contains(call.name()) && coversWindow(child)
                    || growsWithWindow(child)) {
                return true;
            }
        }
        return false;
    }

    /** Whether one bad event may add less than 1 to its result. */
    boolean mayGiveFractions() {
        return tree.calls(Set.of("avg", "sum_over_time", "delta"))
                || tree.nodes()
                        .anyMatch(node -> node instanceof Binary binary
                                && Set.of("*", "/").contains(binary.operator()));
    }

    private static boolean coversWindow(Expression node) {
        return node instanceof Range range && range.range().contains(Indicator.Queries.WINDOW);
    }
}
