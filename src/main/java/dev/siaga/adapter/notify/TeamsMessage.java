package dev.siaga.adapter.notify;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.words.Shortened;

/** A notice as an Adaptive Card. Its texts are TextRuns, because Teams reads a TextBlock as Markdown. */
final class TeamsMessage {
    /** Teams refuses a message of more than 28 KB, and a character may need three bytes. */
    private static final int LONGEST_TEXT = 4000;

    private TeamsMessage() {}

    static ObjectNode of(Notice notice) {
        ObjectNode message = JsonNodeFactory.instance.objectNode().put("type", "message");
        ArrayNode body = message.putArray("attachments")
                .addObject()
                .put("contentType", "application/vnd.microsoft.card.adaptive")
                .putObject("content")
                .put("type", "AdaptiveCard")
                .put("version", "1.2")
                .putArray("body");
        paragraph(body, Payloads.headline(notice)).put("weight", "Bolder");
        paragraph(body, notice.text());
        paragraph(body, Payloads.context(notice)).put("isSubtle", true);
        return message;
    }

    private static ObjectNode paragraph(ArrayNode body, String text) {
        return body.addObject()
                .put("type", "RichTextBlock")
                .putArray("inlines")
                .addObject()
                .put("type", "TextRun")
                .put("text", Shortened.to(LONGEST_TEXT, text));
    }
}
