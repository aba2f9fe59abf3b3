package dev.siaga.adapter.wire;

import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** The ways in which people's editors save the same text. */
public enum SavedFile {
    CRLF,
    CR,
    UTF_8_WITH_MARK,
    UTF_16_LITTLE,
    UTF_16_BIG,
    NO_BREAK_SPACES,
    FULL_WIDTH;

    private static final String MARK = Character.toString(0xFEFF);
    private static final int TO_FULL_WIDTH = 0xFEE0;

    public byte[] of(String text) {
        return switch (this) {
            case CRLF -> utf8(text.replace("\n", "\r\n"));
            case CR -> utf8(text.replace('\n', '\r'));
            case UTF_8_WITH_MARK -> utf8(MARK + text);
            case UTF_16_LITTLE -> (MARK + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE);
            case UTF_16_BIG -> (MARK + text).getBytes(StandardCharsets.UTF_16BE);
            case NO_BREAK_SPACES -> utf8(text.replace(" ", Character.toString(0xA0)));
            case FULL_WIDTH ->
                utf8(text.chars()
                        .map(c -> c > ' ' && c <= '~' ? c + TO_FULL_WIDTH : c)
                        .mapToObj(Character::toString)
                        .collect(Collectors.joining()));
        };
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
