package dev.siaga.cli.imports;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The counter behind a query. Others ask for a rate or an increase over a window, already summed; Siaga sums and takes windows itself, and wants to know
 * only which series are counted.
 */
final class Counter {
    private static final Pattern SELECTOR =
            Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*\\s*(\\{.*})?|\\{.*}", Pattern.DOTALL);
    private static final Pattern TEMPLATE = Pattern.compile("\\{\\{\\s*\\.window\\s*}}");
    private static final Pattern SUM = Pattern.compile("sum\\s*((by|without)\\s*\\([^)]*\\)\\s*)?\\(");
    private static final Pattern RATE = Pattern.compile("(rate|increase|irate)\\s*\\(");
    private static final Pattern RANGE = Pattern.compile("\\s*\\[[^\\]]*]$");
    private static final Pattern OR_ZERO =
            Pattern.compile("\\s+or\\s+(on\\s*\\(\\s*\\)\\s*)?vector\\s*\\(\\s*0\\s*\\)$");

    private Counter() {}

    /** Its selector; empty when the query counts anything else than the series of one selector. */
    static Optional<String> of(String query) {
        String text = bare(query);
        Optional<String> summed = inside(SUM, text);
        if (summed.isPresent()) {
            return of(summed.get());
        }
        String series =
                RANGE.matcher(inside(RATE, text).orElse(text)).replaceAll("").strip();
        // Where Sloth puts the window into a name, as in errors:rate{{.window}}, the series are rates already.
        boolean counter = !TEMPLATE.matcher(series).find();
        return counter && SELECTOR.matcher(series).matches() && oneSelector(series)
                ? Optional.of(series)
                : Optional.empty();
    }

    /** Whether it asks for a rate or an increase, so that what it reads is a counter whatever it answers. */
    static boolean rated(String query) {
        return RATE.matcher(query).find();
    }

    /** The selector of what is taken away from the whole, as in {@code all - good}. */
    static Optional<String> takenFrom(String whole, String query) {
        String text = bare(query);
        int minus = topLevel(text, '-');
        return minus > 0 && of(text.substring(0, minus)).equals(Optional.of(whole))
                ? of(text.substring(minus + 1))
                : Optional.empty();
    }

    /** Without what stands around it for its own sake: parentheses, and a zero where nothing is. */
    private static String bare(String query) {
        String text = OR_ZERO.matcher(query.strip()).replaceAll("").strip();
        while (text.startsWith("(") && closing(text, 0) == text.length() - 1) {
            text = text.substring(1, text.length() - 1).strip();
        }
        return text;
    }

    private static Optional<String> inside(Pattern function, String text) {
        Matcher begun = function.matcher(text);
        return begun.lookingAt() && closing(text, begun.end() - 1) == text.length() - 1
                ? Optional.of(text.substring(begun.end(), text.length() - 1).strip())
                : Optional.empty();
    }

    private static boolean oneSelector(String series) {
        int brace = series.indexOf('{');
        return brace < 0 || closing(series, brace) == series.length() - 1;
    }

    /** Where the bracket ends that begins there; -1 when it doesn't. */
    private static int closing(String text, int from) {
        int depth = 0;
        char quote = 0;
        for (int i = from; i < text.length(); i++) {
            char c = text.charAt(i);
            if (quote != 0) {
                if (c == '\\') {
                    i++;
                } else if (c == quote) {
                    quote = 0;
                }
            } else if (c == '"' || c == '\'' || c == '`') {
                quote = c;
            } else if ("([{".indexOf(c) >= 0) {
                depth++;
            } else if (")]}".indexOf(c) >= 0 && --depth == 0) {
                return i;
            }
        }
        return -1;
    }

    /** Where a sign stands that no bracket encloses. */
    private static int topLevel(String text, char sign) {
        for (int i = 0; i < text.length(); i++) {
            if ("([{".indexOf(text.charAt(i)) >= 0) {
                i = closing(text, i);
                if (i < 0) {
                    return -1;
                }
            } else if (text.charAt(i) == sign) {
                return i;
            }
        }
        return -1;
    }
}
