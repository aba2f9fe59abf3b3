package dev.siaga.adapter.notify;

import io.vertx.ext.mail.mailencoder.EmailAddress;
import java.util.List;
import java.util.regex.Pattern;

/** Mail addresses as people write them: alone, with a name, or several in one text as in Alertmanager's {@code to}. */
public final class MailAddresses {
    private static final Pattern SEPARATOR_OUTSIDE_QUOTES = Pattern.compile("[,;](?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*+$)");
    private static final Pattern MAILBOX = Pattern.compile("[^\\s@<>,;:]+@[^\\s@<>,;]+");

    private MailAddresses() {}

    /** The text stays whole if its first part has no address: that comma is in a name, as in {@code Ops, Jakarta <ops@example.org>}. */
    public static List<String> split(String text) {
        List<String> parts = SEPARATOR_OUTSIDE_QUOTES
                .splitAsStream(text)
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
        return !parts.isEmpty() && parts.getFirst().contains("@") ? parts : List.of(text);
    }

    /** Whether the mail client takes it for one address. */
    public static boolean valid(String address) {
        try {
            return MAILBOX.matcher(new EmailAddress(address).getEmail()).matches();
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
