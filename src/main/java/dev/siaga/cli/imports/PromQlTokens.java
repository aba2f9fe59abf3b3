package dev.siaga.cli.imports;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The tokens of a PromQL query, read one after another. Sloth's window placeholder may stand in a name or a duration. */
final class PromQlTokens {
    /** What a token is. Everything between square brackets is one token. */
    enum Kind {
        SPACE("\\s++|#[^\\n]*+"),
        NUMBER("(?:0[xX](?:_?\\p{XDigit})++|(?:%1$s(?:\\.(?:%1$s)?+)?+|\\.%1$s)(?:[eE][-+]?%1$s)?+)(?![a-zA-Z_])"
                .formatted("\\d(?:_?\\d)*+")),
        DURATION("(?:\\d++(?:ms|[smhdwy]))++|\\{\\{\\.window}}"),
        NAME("[a-zA-Z_:](?:[a-zA-Z0-9_:]|\\{\\{\\.window}})*+"),
        STRING("\"(?:[^\"\\\\]|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)*+'|`[^`]*+`"),
        RANGE("\\[[^\\]]++]"),
        SYMBOL("=~|!~|[=!<>]=|[<>]/|[-+*/%^<>=(){},@]"),
        END("\\z");

        private final Pattern pattern;

        Kind(String pattern) {
            this.pattern = Pattern.compile(pattern);
        }
    }

    private record Token(Kind kind, String text, int position) {}

    private final List<Token> tokens = new ArrayList<>();
    private int next;

    /** @throws IllegalArgumentException at a character that begins no token */
    PromQlTokens(String query) {
        int position = 0;
        while (tokens.isEmpty() || tokens.getLast().kind() != Kind.END) {
            Token token = read(query, position);
            position += token.text().length();
            if (token.kind() != Kind.SPACE) {
                tokens.add(token);
            }
        }
    }

    private static Token read(String query, int position) {
        for (Kind kind : Kind.values()) {
            Matcher found = kind.pattern.matcher(query).region(position, query.length());
            if (found.lookingAt()) {
                return new Token(kind, found.group(), position);
            }
        }
        int character = query.codePointAt(position);
        throw new IllegalArgumentException("unexpected %s (U+%04X) at character %d"
                .formatted(Character.toString(character), character, position + 1));
    }

    Kind kind() {
        return tokens.get(next).kind();
    }

    /** The next token in lower case, without taking it. */
    String peek() {
        return tokens.get(next).text().toLowerCase(Locale.ROOT);
    }

    String take(Kind kind) {
        if (kind() != kind) {
            throw unexpected();
        }
        return tokens.get(next++).text();
    }

    /** Takes the next token if it is this symbol or keyword. */
    boolean accept(String text) {
        boolean found = peek().equals(text);
        next += found ? 1 : 0;
        return found;
    }

    void expect(String text) {
        if (!accept(text)) {
            throw unexpected();
        }
    }

    IllegalArgumentException unexpected() {
        Token token = tokens.get(next);
        return new IllegalArgumentException(
                token.kind() == Kind.END
                        ? "it ends too early"
                        : "unexpected %s at character %d".formatted(token.text(), token.position() + 1));
    }
}
