package dev.siaga.adapter.notify;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.words.Shortened;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A notice as Slack's incoming webhooks take it. Slack shows the blocks, and refuses the whole message when a text in them is too long; Mattermost and
 * others show only {@code text}, and so all of it stands there too.
 */
final class SlackMessage {
    private static final int HEADER = 150;
    private static final int TEXT = 3000;
    /** The longest that becomes of one character by {@link #plain}. */
    private static final int ESCAPE = "&amp;".length();

    /** What a chat would take for a call to everybody or to a group, and Mattermost for a link or an image. */
    private static final Pattern MARKUP =
            Pattern.compile("@(?=(?i:all|channel|here|everyone)\\b)|(?<![\\p{L}\\p{N}/])@|](?=\\()");

    private static final String NOTHING_TO_SEE = "\u200b";

    private SlackMessage() {}

    static ObjectNode of(Notice notice) {
        String headline = Payloads.headline(notice);
        String context = Payloads.context(notice);
        ObjectNode message = JsonNodeFactory.instance.objectNode();
        message.put("text", plain(String.join("\n", headline, notice.text(), context)));
        ArrayNode blocks = message.putArray("blocks");
        blocks.addObject()
                .put("type", "header")
                .putObject("text")
                .put("type", "plain_text")
                .put("text", Shortened.to(HEADER, headline));
        for (String piece : pieces(notice.text())) {
            blocks.addObject()
                    .put("type", "section")
                    .putObject("text")
                    .put("type", "mrkdwn")
                    .put("text", piece);
        }
        for (String piece : pieces(context)) {
            blocks.addObject()
                    .put("type", "context")
                    .putArray("elements")
                    .addObject()
                    .put("type", "mrkdwn")
                    .put("text", piece);
        }
        return message;
    }

    private static List<String> pieces(String text) {
        int most = plain(text).length() == text.length() ? TEXT : TEXT / ESCAPE;
        return Shortened.pieces(most, text).stream().map(SlackMessage::plain).toList();
    }

    private static String plain(String text) {
        return MARKUP.matcher(escaped(text)).replaceAll("$0" + NOTHING_TO_SEE);
    }

    /** Slack reads these three as markup, mentions of everybody among it. */
    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
