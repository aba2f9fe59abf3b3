package dev.siaga.adapter.notify;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.siaga.rules.incident.Notice;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ChatMessagesTest {
    private static final String LINK = "https://wiki.example.org/orders";
    private static final Sink.Telegram BOT = new Sink.Telegram(
            URI.create("https://api.telegram.org"), new Secret("1:a"), "1", OptionalLong.empty(), SinkAccess.OPEN);

    @Test
    void a_long_report_fits_and_keeps_its_links() {
        Notice notice = SlackMessageTest.notice("故障".repeat(8000), List.of(LINK));

        String telegram = TelegramMessage.of(BOT, notice).path("text").asText();
        String teams = TeamsMessage.of(notice).toString();

        assertTrue(telegram.length() <= 4096 && telegram.endsWith(LINK), telegram);
        assertTrue(teams.getBytes(StandardCharsets.UTF_8).length < 28_000 && teams.contains(LINK));
    }

    @Test
    void no_text_becomes_markup_a_mention_or_a_command() {
        Notice notice = SlackMessageTest.notice("[a](b) @dewi /ban", List.of());

        JsonNode telegram = TelegramMessage.of(BOT, notice);

        assertFalse(telegram.has("parse_mode"));
        assertTrue(telegram.path("text").asText().contains("@\u200bdewi /\u200bban"));
        assertFalse(TeamsMessage.of(notice).findValuesAsText("type").contains("TextBlock"));
    }
}
