package dev.siaga.cli.imports;

import dev.siaga.cli.imports.Expression.Binary;
import dev.siaga.cli.imports.Expression.Call;
import dev.siaga.cli.imports.Expression.LabelMatcher;
import dev.siaga.cli.imports.Expression.Quoted;
import dev.siaga.cli.imports.Expression.Range;
import dev.siaga.cli.imports.Expression.Scalar;
import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.Expression.Shifted;
import dev.siaga.cli.imports.PromQlTokens.Kind;
import dev.siaga.rules.slo.Indicator;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Parses the syntax of PromQL. It checks no types and knows no functions: Prometheus does that when Siaga asks it. */
final class PromQlParser {
    /** The binary operators, from the lowest precedence to the highest. */
    private static final List<Set<String>> OPERATORS = List.of(
            Set.of("or"),
            Set.of("and", "unless"),
            Set.of("==", "!=", "<=", "<", ">=", ">"),
            Set.of("+", "-"),
            Set.of("*", "/", "%", "atan2"),
            Set.of("^"));

    private static final Set<String> MATCHES = Set.of("=", "!=", "=~", "!~");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{-?\\s*\\.window\\s*-?}}");
    private static final int DEEPEST = 100;
    private static final Set<String> NEWER_OPERATORS = Set.of("</", ">/", "anchored", "smoothed");
    private static final Set<String> FILLS = Set.of("fill", "fill_left", "fill_right");

    /** The query may be valid PromQL, but the import doesn't read it. */
    static final class Unsupported extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        private Unsupported(String why) {
            super(why + ": write indicator.queries by hand");
        }

        private static Unsupported syntax(String word) {
            return new Unsupported("the import doesn't support PromQL's " + word);
        }
    }

    private final PromQlTokens tokens;
    private int depth;

    private PromQlParser(String query) {
        tokens = new PromQlTokens(withPlainPlaceholder(query));
    }

    /** @throws IllegalArgumentException with the place of the first syntax error */
    static Expression parse(String query) {
        var parser = new PromQlParser(query);
        Expression whole = parser.binary(0);
        parser.tokens.take(Kind.END);
        return whole;
    }

    /** Go's templates allow spaces in the placeholder. */
    static String withPlainPlaceholder(String query) {
        return PLACEHOLDER.matcher(query).replaceAll(Indicator.Queries.WINDOW);
    }

    private Expression binary(int level) {
        if (level == OPERATORS.size()) {
            return unary();
        }
        Expression left = binary(level + 1);
        while (OPERATORS.get(level).contains(tokens.peek())) {
            String operator = tokens.peek();
            tokens.expect(operator);
            boolean bool = tokens.accept("bool");
            vectorMatching();
            left = new Binary(operator, bool, left, binary(operator.equals("^") ? level : level + 1));
        }
        return left;
    }

    private void vectorMatching() {
        if (tokens.accept("on") || tokens.accept("ignoring")) {
            labels();
        }
        if ((tokens.accept("group_left") || tokens.accept("group_right"))
                && tokens.peek().equals("(")) {
            labels();
        }
    }

    private Expression unary() {
        if (++depth > DEEPEST) {
            throw new Unsupported("it is nested more than %d levels deep".formatted(DEEPEST));
        }
        Expression operand;
        if (tokens.accept("-")) {
            operand = new Binary("*", false, new Scalar(-1), binary(OPERATORS.size() - 1));
        } else if (tokens.accept("+")) {
            operand = unary();
        } else {
            operand = modified(primary());
        }
        depth--;
        return operand;
    }

    private Expression modified(Expression operand) {
        Expression result = operand;
        while (true) {
            if (tokens.kind() == Kind.RANGE) {
                result = new Range(result, tokens.take(Kind.RANGE).replaceAll("[\\[\\]\\s]", ""));
            } else if (tokens.accept("offset") || tokens.accept("@")) {
                if (!tokens.accept("-")) {
                    tokens.accept("+");
                }
                primary();
                result = new Shifted(result);
            } else if (NEWER_OPERATORS.contains(tokens.peek())) {
                throw Unsupported.syntax(tokens.peek());
            } else {
                return result;
            }
        }
    }

    private Expression primary() {
        if (tokens.accept("(")) {
            Expression inner = binary(0);
            tokens.expect(")");
            return inner;
        }
        return switch (tokens.kind()) {
            case NUMBER ->
                new Scalar(
                        number(tokens.take(Kind.NUMBER).toLowerCase(Locale.ROOT).replace("_", "")));
            case DURATION -> new Quoted('"' + tokens.take(Kind.DURATION) + '"');
            case STRING -> new Quoted(string());
            case NAME -> named(tokens.take(Kind.NAME));
            default -> nameless();
        };
    }

    private Selector nameless() {
        List<LabelMatcher> matchers = list("{", this::matcher, "}");
        if (matchers.isEmpty()) {
            throw new IllegalArgumentException("{} needs a name or a matcher");
        }
        return new Selector("", matchers);
    }

    private static double number(String text) {
        return text.startsWith("0x") ? new BigInteger(text.substring(2), 16).doubleValue() : Double.parseDouble(text);
    }

    private Expression named(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (FILLS.contains(lower) && tokens.peek().equals("(")) {
            throw Unsupported.syntax(lower);
        }
        if (Set.of("(", "by", "without").contains(tokens.peek())) {
            Optional<String> before = grouping();
            List<Expression> arguments = list("(", () -> binary(0), ")");
            return new Call(lower, arguments, before.or(this::grouping));
        }
        return switch (lower) {
            case "inf" -> new Scalar(Double.POSITIVE_INFINITY);
            case "nan" -> new Scalar(Double.NaN);
            default -> new Selector(name, tokens.peek().equals("{") ? list("{", this::matcher, "}") : List.of());
        };
    }

    private Optional<String> grouping() {
        String keyword = tokens.peek();
        if (!tokens.accept("by") && !tokens.accept("without")) {
            return Optional.empty();
        }
        List<String> labels = labels();
        return labels.isEmpty() && keyword.equals("by")
                ? Optional.empty()
                : Optional.of("%s (%s)".formatted(keyword, String.join(", ", labels)));
    }

    private List<String> labels() {
        return list("(", this::label, ")");
    }

    private String label() {
        return tokens.kind() == Kind.STRING ? string() : tokens.take(Kind.NAME);
    }

    private LabelMatcher matcher() {
        String label = label();
        if (MATCHES.contains(tokens.peek())) {
            return new LabelMatcher(label, tokens.take(Kind.SYMBOL), string());
        }
        if (!label.startsWith("\"")) {
            throw tokens.unexpected();
        }
        // Since Prometheus 3, a string alone is the name of the metric.
        return new LabelMatcher("__name__", "=", label);
    }

    /** All three kinds of quotes become double quotes. */
    private String string() {
        String text = tokens.take(Kind.STRING);
        String inner = text.substring(1, text.length() - 1);
        return switch (text.charAt(0)) {
            case '`' -> '"' + inner.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
            case '\'' -> '"' + inner.replace("\\'", "'").replace("\"", "\\\"") + '"';
            default -> text;
        };
    }

    private <T> List<T> list(String open, Supplier<T> item, String close) {
        List<T> items = new ArrayList<>();
        tokens.expect(open);
        while (!tokens.accept(close)) {
            items.add(item.get());
            if (!tokens.peek().equals(close)) {
                tokens.expect(",");
            }
        }
        return List.copyOf(items);
    }
}
