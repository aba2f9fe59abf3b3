package dev.siaga.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.siaga.rules.failover.model.OutageCause;
import dev.siaga.rules.failover.model.Reason;
import dev.siaga.rules.incident.Phase;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The page shows English where a translation is missing. These tests fail instead. */
class TermsTest {
    private static final Locale INDONESIAN = Locale.of("id");
    private static final Path SOURCES = Path.of("src/main/java/dev/siaga");
    private static final Pattern LITERAL = Pattern.compile("\"((?:[^\"\\\\\\n]|\\\\.)*)\"");
    private static final String REMEDY = "add them to both files in src/main/resources/terms";

    @ParameterizedTest
    @ValueSource(strings = {"terms/", "messages/msg_", "messages/panic_"})
    void both_languages_have_the_same_texts(String file) throws IOException {
        assertEquals(keys(file + "en"), keys(file + "id"));
    }

    @Test
    void every_reason_and_every_open_phase_has_a_text() throws IOException {
        Set<String> known = keys("terms/id");

        assertEquals(
                List.of(),
                Stream.concat(
                                Stream.of(Reason.values()).map(reason -> "reason." + reason.word()),
                                Stream.of(Phase.values())
                                        .filter(Phase::unresolved)
                                        .map(phase -> "phase." + phase.word()))
                        .filter(key -> !known.contains(key))
                        .toList(),
                REMEDY);
    }

    @ParameterizedTest
    @EnumSource
    void every_cause_of_an_outage_has_a_text(OutageCause cause) throws IOException {
        assertTrue(keys("terms/id").contains("reason." + cause.word()), REMEDY);
    }

    @Test
    void every_sentence_of_the_alert_level_has_a_translation() throws IOException {
        List<String> known = sentences("level.");

        assertEquals(
                List.of(),
                LITERAL.matcher(Files.readString(SOURCES.resolve("rules/failover/level/AlertLevel.java")))
                        .results()
                        .flatMap(literal -> Stream.of(literal.group(1).split("%[sd]")))
                        .filter(part -> known.stream().noneMatch(sentence -> sentence.contains(part)))
                        .toList(),
                REMEDY);
    }

    @Test
    void the_operator_still_writes_each_title_that_is_translated() throws IOException {
        var code = new StringBuilder();
        for (String room : List.of("incident/cause", "slo", "placement")) {
            try (Stream<Path> files = Files.list(SOURCES.resolve(room))) {
                for (Path file : files.toList()) {
                    code.append(Files.readString(file).replace("%d", "%s"));
                }
            }
        }
        List<String> reworded = new ArrayList<>(sentences("title."));
        reworded.removeIf(title -> code.indexOf('"' + title.replaceAll("\\{\\d}", "%s") + '"') >= 0);

        assertEquals(List.of(), reworded, "change them in both files in src/main/resources/terms");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            jakarta sends no heartbeat                     | id | tidak ada kabar dari jakarta
            a moment ago: jakarta sends no heartbeat       | id | baru saja: tidak ada kabar dari jakarta
            bandung has 1 of 2 members running             | id | 1 dari 2 anggota di bandung berjalan
            bandung: its service $1 is down                | id | bandung: layanan $1 mati
            bandung can't be relied on: resume Patroni     | id | bandung tidak dapat diandalkan
            the witness w doesn't answer jakarta and medan | id | saksi w tidak menjawab jakarta, medan
            what a later version says                      | en | what a later version says
            """)
    void a_reason_of_the_level_is_translated_or_marked_as_english(String english, String tag, String shown) {
        assertEquals(new Terms.Said(shown, tag), Terms.level(english, INDONESIAN));
        assertEquals(new Terms.Said(english, "en"), Terms.level(english, Locale.ENGLISH));
    }

    @Test
    void a_title_of_siagas_is_translated_and_that_of_a_person_stays() {
        assertEquals(
                "Basis data utama orders berpindah dari jakarta ke bandung",
                Terms.title("The primary of orders moved from jakarta to bandung", INDONESIAN));
        assertEquals("The whole shop is down", Terms.title("The whole shop is down", INDONESIAN));
    }

    private static List<String> sentences(String prefix) throws IOException {
        Properties english = texts("terms/en");
        return english.stringPropertyNames().stream()
                .filter(key -> key.startsWith(prefix))
                .map(english::getProperty)
                .toList();
    }

    private static Set<String> keys(String file) throws IOException {
        return texts(file).stringPropertyNames().stream().collect(Collectors.toCollection(TreeSet::new));
    }

    private static Properties texts(String file) throws IOException {
        try (Reader reader = Files.newBufferedReader(Path.of("src/main/resources", file + ".properties"))) {
            var texts = new Properties();
            texts.load(reader);
            return texts;
        }
    }
}
