package dev.siaga.adapter.notify;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.siaga.adapter.wire.Fields;
import dev.siaga.adapter.wire.MalformedAnswer;
import dev.siaga.rules.incident.Notice;
import dev.siaga.rules.words.Shortened;
import java.util.Optional;
import java.util.regex.Pattern;

/** A notice for {@code sendMessage} of Telegram's Bot API. Without {@code parse_mode}, nothing in it is markup. */
final class TelegramMessage {
    private static final int LONGEST = 4096;
    /** Telegram finds mentions and commands for bots even in plain text. */
    private static final Pattern MENTION_OR_COMMAND = Pattern.compile("(?<![\\p{L}\\p{N}/:])[@/](?=\\w)");

    private static final String ZERO_WIDTH_SPACE = "\u200b";

    private TelegramMessage() {}

    static String url(Sink.Telegram sink) {
        return "%s/bot%s/sendMessage"
                .formatted(
                        sink.url().toString().replaceAll("/+$", ""),
                        sink.token().text());
    }

    /** If the report is too long, it is shortened, and the links behind it stay. */
    static ObjectNode of(Sink.Telegram sink, Notice notice) {
        String headline = Shortened.to(LONGEST / 4, plain(Payloads.headline(notice))) + "\n";
        String context = "\n" + Shortened.to(LONGEST / 2, plain(Payloads.context(notice)));
        String text = Shortened.to(LONGEST - headline.length() - context.length(), plain(notice.text()));
        ObjectNode message = JsonNodeFactory.instance
                .objectNode()
                .put("chat_id", sink.chat())
                .put("text", headline + text + context);
        sink.topic().ifPresent(topic -> message.put("message_thread_id", topic));
        message.putObject("link_preview_options").put("is_disabled", true);
        return message;
    }

    /** A group gets a new ID when it becomes a supergroup, and Telegram's refusal has that number. */
    static Optional<String> remedy(byte[] refusal) {
        try {
            return Fields.parse(refusal).object("parameters").stream()
                    .flatMapToLong(parameters -> parameters.number("migrate_to_chat_id").stream())
                    .mapToObj(chat -> "the group has become a supergroup, so set chatId to " + chat)
                    .findFirst();
        } catch (MalformedAnswer _) {
            return Optional.empty();
        }
    }

    private static String plain(String text) {
        return MENTION_OR_COMMAND.matcher(text).replaceAll("$0" + ZERO_WIDTH_SPACE);
    }
}
