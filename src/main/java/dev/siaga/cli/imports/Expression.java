package dev.siaga.cli.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The syntax tree of a PromQL query. Keywords and the names of functions are in lower case. Parentheses leave no node. */
sealed interface Expression {
    /** Its operands. */
    default List<Expression> children() {
        return List.of();
    }

    /** This node and all nodes below it. Without recursion, because a long sum is a deep tree. */
    default Stream<Expression> nodes() {
        List<Expression> nodes = new ArrayList<>(List.of(this));
        for (int i = 0; i < nodes.size(); i++) {
            nodes.addAll(nodes.get(i).children());
        }
        return nodes.stream();
    }

    /** Whether it calls one of these functions or aggregations anywhere. */
    default boolean calls(Set<String> names) {
        return nodes().anyMatch(node -> node instanceof Call call && names.contains(call.name()));
    }

    /** A number. */
    record Scalar(double value) implements Expression {}

    /** A string, in double quotes. */
    record Quoted(String text) implements Expression {}

    /** @param value in double quotes, with its escapes */
    record LabelMatcher(String label, String operator, String value) {
        @Override
        public String toString() {
            return label + operator + value;
        }
    }

    /** @param metric empty if the selector has only matchers */
    record Selector(String metric, List<LabelMatcher> matchers) implements Expression {
        /** Without braces. */
        String matcherList() {
            return matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(","));
        }

        /** The order of matchers has no meaning. */
        boolean sameAs(Selector other) {
            return metric.equals(other.metric)
                    && matchers.containsAll(other.matchers)
                    && other.matchers.containsAll(matchers);
        }

        Selector without(LabelMatcher matcher) {
            return new Selector(
                    metric,
                    matchers.stream().filter(one -> !one.equals(matcher)).toList());
        }

        /** Prometheus 3 stores the boundary of the bucket 1 as 1.0, and Prometheus 2 as the program wrote it. */
        Selector inAnySpelling() {
            return new Selector(
                    metric,
                    matchers.stream()
                            .map(one -> one.toString().matches("le=\"[0-9]+([.]0)?\"")
                                    ? new LabelMatcher("le", "=~", one.value().replaceFirst("([.]0)?\"$", "([.]0)?\""))
                                    : one)
                            .toList());
        }

        Optional<LabelMatcher> matcher(String label) {
            return matchers.stream().filter(one -> one.label().equals(label)).findFirst();
        }

        @Override
        public String toString() {
            return matchers.isEmpty() ? metric : metric + "{" + matcherList() + "}";
        }
    }

    /**
     * A range selector or a subquery.
     *
     * @param range what stands between the brackets
     */
    record Range(Expression operand, String range) implements Expression {
        @Override
        public List<Expression> children() {
            return List.of(operand);
        }
    }

    /** An operand with {@code offset} or {@code @}. */
    record Shifted(Expression operand) implements Expression {
        @Override
        public List<Expression> children() {
            return List.of(operand);
        }
    }

    /**
     * A function or an aggregation.
     *
     * @param grouping such as {@code by (host)}; empty if the result is one series
     */
    record Call(String name, List<Expression> children, Optional<String> grouping) implements Expression {}

    /** @param bool whether a comparison gives 0 or 1, and doesn't filter */
    record Binary(String operator, boolean bool, Expression left, Expression right) implements Expression {
        @Override
        public List<Expression> children() {
            return List.of(left, right);
        }
    }
}
