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

/**
 * The counter behind a query. Others ask for a rate or an increase over a window, already summed; Siaga sums and takes windows itself, and wants to know
 * only which series are counted.
 */
final class Counter {
    private static final Set<String> RATES = Set.of("rate", "irate", "increase");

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
        return query.nodes().anyMatch(node -> node instanceof Call call && RATES.contains(call.name()));
    }

    /** The grouping of its result, such as {@code by (host)}. An aggregation around it that has none removes it. */
    static Optional<String> grouping(Expression query) {
        if (query instanceof Call call
                && (call.grouping().isPresent() || call.name().equals("sum"))) {
            return call.grouping();
        }
        return query.children().stream()
                .flatMap(child -> grouping(child).stream())
                .findFirst();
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
                        && product.children().stream().anyMatch(Counter::isZero);
    }

    private static boolean isConstant(Expression query, double value) {
        return query.equals(new Scalar(value))
                || query.equals(new Call("vector", List.of(new Scalar(value)), Optional.empty()));
    }
}
