package dev.siaga.adapter.wire;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file as editors save it, and as people paste it from a wiki or a chat. */
public final class WrittenText {
    private static final byte LITTLE = (byte) 0xFF;
    private static final byte BIG = (byte) 0xFE;
    private static final Pattern LINE = Pattern.compile("[^\\r\\n]+");
    private static final Pattern INVISIBLE = Pattern.compile("[\\x{FEFF}\\x{200B}\\x{2060}]");
    private static final Pattern SPACE = Pattern.compile("\\p{Zs}");
    private static final Pattern FULL_WIDTH = Pattern.compile("[\\x{FF01}-\\x{FF5E}]+");
    private static final Pattern FULL_WIDTH_LETTERS =
            Pattern.compile("[\\x{FF10}-\\x{FF19}\\x{FF21}-\\x{FF3A}\\x{FF41}-\\x{FF5A}]+");
    private static final Pattern EAST_ASIAN =
            Pattern.compile("[\\p{IsHan}\\p{IsHiragana}\\p{IsKatakana}\\p{IsHangul}]");

    private WrittenText() {}

    /**
     * Reads UTF-8, or UTF-16 that begins with a byte order mark.
     *
     * @param name of the file, for messages
     */
    public static String decoded(String name, byte[] bytes) {
        try {
            return charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException _) {
            throw new MalformedAnswer("%s is binary: save the file as UTF-8".formatted(name));
        }
    }

    /** Replaces characters that look like ASCII and aren't. Nobody can see why a name with one of them doesn't match. */
    public static String normalized(String name, String text) {
        if (text.length() > 1 && (text.charAt(0) == 0 || text.charAt(1) == 0)) {
            throw new MalformedAnswer(
                    "%s seems to be UTF-16 without a byte order mark: save the file as UTF-8".formatted(name));
        }
        String spaced = SPACE.matcher(INVISIBLE.matcher(text).replaceAll("")).replaceAll(" ");
        return LINE.matcher(spaced).replaceAll(line -> Matcher.quoteReplacement(narrow(line.group())));
    }

    /** In an East Asian sentence, full-width punctuation is meant. As ASCII it would become YAML's syntax. */
    private static String narrow(String line) {
        Pattern wide = EAST_ASIAN.matcher(line).find() ? FULL_WIDTH_LETTERS : FULL_WIDTH;
        return wide.matcher(line)
                .replaceAll(
                        found -> Matcher.quoteReplacement(Normalizer.normalize(found.group(), Normalizer.Form.NFKC)));
    }

    private static Charset charset(byte[] bytes) {
        boolean marked =
                bytes.length > 1 && (bytes[0] == LITTLE && bytes[1] == BIG || bytes[0] == BIG && bytes[1] == LITTLE);
        return marked ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }
}
