package dev.siaga.cli.imports;

import dev.siaga.cli.imports.Expression.Binary;
import dev.siaga.cli.imports.Expression.Call;
import dev.siaga.cli.imports.Expression.Range;
import dev.siaga.cli.imports.Expression.Scalar;
import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.rules.slo.Indicator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The counter behind a query. Others ask for a rate or an increase over a window, already summed; Siaga sums and takes windows itself, and wants to know
 * only which series are counted.
 */
final class Counter {
    private static final Set<String> RATES = Set.of("rate", "irate", "increase");
    private static final Set<String> AGGREGATIONS =
            Set.of("sum", "avg", "min", "max", "count", "group", "stddev", "stdvar", "quantile");
    private static final Set<String> ONE_VALUE = Set.of("scalar", "vector", "absent", "absent_over_time");

    private Counter() {}

    /** Its selector; empty when the query counts anything else than the series of one selector. */
    static Optional<Selector> of(Expression query) {
        return switch (unguarded(query)) {
            case Call(String name, List<Expression> arguments, var _)
            when name.equals("sum") && arguments.size() == 1 -> of(arguments.getFirst());
            case Call(String name, List<Expression> arguments, var _)
            when RATES.contains(name) && arguments.size() == 1 -> selector(arguments.getFirst());
            case Expression other -> selector(other);
        };
    }

    /** The same for all events, where {@code or vector(1)} only prevents a division by zero. */
    static Optional<Selector> ofTotal(Expression query) {
        return query instanceof Binary or && or.operator().equals("or") && isConstant(or.right(), 1)
                ? of(or.left())
                : of(query);
    }

    /** The selector of what is taken away from the whole, as in {@code all - good}. */
    static Optional<Selector> takenFrom(Selector whole, Expression query) {
        return switch (unguarded(query)) {
            case Call(String name, List<Expression> arguments, var _)
            when name.equals("sum") && arguments.size() == 1 -> takenFrom(whole, arguments.getFirst());
            case Binary minus
            when minus.operator().equals("-")
                    && of(minus.left()).filter(whole::sameAs).isPresent() -> of(minus.right());
            default -> Optional.empty();
        };
    }

    /** Whether it asks for a rate or an increase, so that what it reads is a counter. */
    static boolean rated(Expression query) {
        return query.calls(RATES);
    }

    /** What divides its result into several series, such as {@code by (host)}. Empty if the result is one series. */
    static Optional<String> grouping(Expression query) {
        return switch (query) {
            case Selector _ -> Optional.of("the ratio of each series");
            case Call call when AGGREGATIONS.contains(call.name()) -> call.grouping();
            case Call call when ONE_VALUE.contains(call.name()) -> Optional.empty();
            case Call call
            when call.name().startsWith("histogram_") ->
                firstGrouping(call.children()).filter(grouping -> !grouping.equals("by (le)"));
            case Binary filter when Set.of("and", "unless").contains(filter.operator()) -> grouping(filter.left());
            default -> firstGrouping(query.children());
        };
    }

    private static Optional<String> firstGrouping(List<Expression> operands) {
        for (Expression operand : operands) {
            Optional<String> grouping = grouping(operand);
            if (grouping.isPresent()) {
                return grouping;
            }
        }
        return Optional.empty();
    }

    /** Whether it says that missing good events are zero, as in {@code all - (good or vector(0))}. */
    static boolean takesMissingAsZero(Expression query) {
        return query.nodes()
                .flatMap(
                        node -> node instanceof Binary minus && minus.operator().equals("-")
                                ? minus.right().nodes()
                                : Stream.empty())
                .anyMatch(node -> node instanceof Binary or && or.operator().equals("or"));
    }

    /** Where Sloth puts the window into a name, as in errors:rate{{.window}}, the series are rates already. */
    private static Optional<Selector> selector(Expression query) {
        Expression series = query instanceof Range range && !range.range().contains(":") ? range.operand() : query;
        return series instanceof Selector selector && !selector.metric().contains(Indicator.Queries.WINDOW)
                ? Optional.of(selector)
                : Optional.empty();
    }

    /** Without the guards against missing and negative values. Siaga treats both by itself. */
    private static Expression unguarded(Expression query) {
        return switch (query) {
            case Binary or when or.operator().equals("or") && isZero(or.right()) -> unguarded(or.left());
            case Binary filter
            when Set.of(">", ">=").contains(filter.operator()) && !filter.bool() && isConstant(filter.right(), 0) ->
                unguarded(filter.left());
            case Call(String name, List<Expression> arguments, var _)
            when name.equals("clamp_min") && arguments.size() == 2 && isConstant(arguments.getLast(), 0) ->
                unguarded(arguments.getFirst());
            default -> query;
        };
    }

    private static boolean isZero(Expression query) {
        return isConstant(query, 0)
                || query instanceof Binary product
                        && product.operator().equals("*")
                        && (isZero(product.right()) || isZero(product.left()));
    }

    private static boolean isConstant(Expression query, double value) {
        return query.equals(new Scalar(value))
                || query.equals(new Call("vector", List.of(new Scalar(value)), Optional.empty()));
    }
}
