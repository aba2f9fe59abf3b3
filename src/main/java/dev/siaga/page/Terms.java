package dev.siaga.page;

import io.quarkus.qute.TemplateExtension;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates what resources store in English, by terms/en.properties and terms/id.properties. Another city or version may have written it. So
 * what is unknown here is shown as it is, and never left out.
 */
@TemplateExtension(namespace = "term")
final class Terms {
    private static final String ENGLISH = Locale.ENGLISH.getLanguage();
    private static final String REST = "rest";
    private static final String NAMES = "names";
    private static final Pattern PLACE = Pattern.compile("\\{(\\w+)}");
    private static final Map<String, Properties> TEXTS =
            Visit.LANGUAGES.stream().collect(Collectors.toMap(Locale::getLanguage, Terms::load));
    private static final List<Sentence> LEVELS = sentences("level.");
    private static final List<Sentence> TITLES = sentences("title.");

    private Terms() {}

    /** A text, and the language that it is in. */
    record Said(String text, String tag) {}

    private record Sentence(String key, Pattern english) {}

    static String reason(String word, Locale language) {
        return TEXTS.get(language.getLanguage()).getProperty("reason." + word, word);
    }

    static String phase(String word, Locale language) {
        return TEXTS.get(language.getLanguage()).getProperty("phase." + word, word);
    }

    /** One reason of an alert level. */
    static Said level(String english, Locale language) {
        return translated(LEVELS, english, language).orElseGet(() -> new Said(english, ENGLISH));
    }

    /** The title of an incident. One that a person wrote may be in any language. */
    static String title(String written, Locale language) {
        return translated(TITLES, written, language).map(Said::text).orElse(written);
    }

    private static Optional<Said> translated(List<Sentence> known, String english, Locale language) {
        if (language.getLanguage().equals(ENGLISH)) {
            return Optional.empty();
        }
        for (Sentence sentence : known) {
            Matcher found = sentence.english().matcher(english);
            if (found.matches()) {
                String text = PLACE.matcher(TEXTS.get(language.getLanguage()).getProperty(sentence.key()))
                        .replaceAll(place -> Matcher.quoteReplacement(filled(place.group(1), found, language)));
                return Optional.of(new Said(text, language.getLanguage()));
            }
        }
        return Optional.empty();
    }

    private static String filled(String place, Matcher found, Locale language) {
        String part = found.group("p" + place);
        return switch (place) {
            case REST -> level(part, language).text();
            case NAMES -> part.replace(" and ", ", ");
            default -> part;
        };
    }

    private static List<Sentence> sentences(String prefix) {
        Properties english = TEXTS.get(ENGLISH);
        return english.stringPropertyNames().stream()
                .filter(key -> key.startsWith(prefix))
                .sorted(Comparator.comparing(
                                (String key) -> english.getProperty(key).length())
                        .reversed())
                .map(key -> new Sentence(key, pattern(english.getProperty(key))))
                .toList();
    }

    private static Pattern pattern(String sentence) {
        var pattern = new StringBuilder();
        int end = 0;
        for (MatchResult place : PLACE.matcher(sentence).results().toList()) {
            String name = place.group(1);
            pattern.append(Pattern.quote(sentence.substring(end, place.start())))
                    .append("(?<p%s>%s)".formatted(name, name.equals(REST) || name.equals(NAMES) ? ".+" : "[^ ]+"));
            end = place.end();
        }
        return Pattern.compile(pattern + Pattern.quote(sentence.substring(end)), Pattern.DOTALL);
    }

    private static Properties load(Locale language) {
        try (var file = new InputStreamReader(
                Terms.class.getResourceAsStream("/terms/%s.properties".formatted(language.getLanguage())),
                StandardCharsets.UTF_8)) {
            var texts = new Properties();
            texts.load(file);
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
