package dev.siaga.adapter.notify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.rules.incident.Affected;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.incident.Phase;
import dev.siaga.rules.incident.Purpose;
import dev.siaga.rules.incident.Timeline.Kind;
import dev.siaga.rules.words.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Slack answers 400 to a text of more than 3000 characters in a block, and the chat hears nothing. */
class SlackMessageTest {
    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private static final String HEAD =
            "[SEV2] Declared: orders fail" + "shop/api-1, Declared since 2026-11-20T12:00:00Z";

    @Test
    void as_many_links_as_an_incident_may_have_arrive() {
        List<String> runbooks = IntStream.range(0, 10)
                .mapToObj(i -> "https://grafana.example.org/explore?a&b=" + "x".repeat(450) + i)
                .toList();

        JsonNode message = SlackMessage.of(notice("it fails", runbooks));

        fits(message);
        String shown = String.join(" ", texts(message));
        runbooks.forEach(link -> assertTrue(shown.contains(link.replace("&", "&amp;")), link));
    }

    @Test
    void a_long_report_arrives_whole_whatever_it_is_made_of() {
        for (String word : List.of("word ", "&&&&&&&&& ", "🚨", "@here ", "x")) {
            JsonNode message = SlackMessage.of(notice(word.repeat(11_000 / word.length()), List.of()));

            fits(message);
            String shown = String.join("", texts(message));
            String letter = word.substring(0, word.offsetByCodePoints(0, 1)).replace("&", "&amp;");
            String asked = word.repeat(11_000 / word.length()).replace("&", "&amp;");
            assertEquals(count(letter, asked), count(letter, shown) - count(letter, HEAD), word);
        }
    }

    @Test
    void a_chat_that_shows_only_the_text_gets_the_details_and_no_markup() {
        String text = SlackMessage.of(notice("@channel look [here](http://evil.example.org)", List.of("https://a.b/c")))
                .get("text")
                .textValue();

        assertTrue(text.startsWith("[SEV2] Declared: orders fail\n"), text);
        assertTrue(text.contains("read https://a.b/c"), text);
        assertFalse(text.contains("@channel") || text.contains("]("), text);
    }

    /** Slack finds mentions in a block by itself, without any markup around them. */
    @Test
    void no_text_calls_a_channel_or_a_group() {
        JsonNode message =
                SlackMessage.of(notice("@here, (@dba-oncall) and @everyone: read https://a.b/@c", List.of()));

        assertEquals(
                "@\u200bhere, (@\u200bdba-oncall) and @\u200beveryone: read https://a.b/@c",
                texts(message).get(1));
    }

    private static int count(String letter, String text) {
        return (text.length() - text.replace(letter, "").length()) / letter.length();
    }

    private static List<String> texts(JsonNode message) {
        List<String> texts = new ArrayList<>();
        for (JsonNode block : message.get("blocks")) {
            texts.add((block.has("text") ? block.at("/text/text") : block.at("/elements/0/text")).textValue());
        }
        return texts;
    }

    private static void fits(JsonNode message) {
        assertTrue(message.get("blocks").size() <= 50);
        texts(message).forEach(text -> assertTrue(text.length() <= 3000, "a text of " + text.length()));
    }

    static Notice notice(String text, List<String> runbooks) {
        return new Notice(
                new Notice.Identity("shop", "api-1", "5ca1ab1e"),
                1,
                Kind.DECLARED,
                NOON,
                Severity.SEV2,
                Phase.DECLARED,
                NOON,
                "orders fail",
                text,
                new Affected(List.of(), List.of(), List.of()),
                Optional.empty(),
                runbooks,
                Purpose.PAGE,
                List.of(1));
    }
}
