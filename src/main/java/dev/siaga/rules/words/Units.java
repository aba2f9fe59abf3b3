package dev.siaga.rules.words;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Durations and sizes for people. The units are the same in every language. */
public final class Units {
    private static final List<String> TIME = List.of("d", "h", "min", "s");
    private static final List<String> BINARY = List.of("B", "KiB", "MiB", "GiB", "TiB");
    private static final int STEP = 1024;

    private Units() {}

    /** In whole seconds, such as 20 s or 1 h 30 min. Anything shorter, or negative, is 0 s. */
    public static String duration(Duration length) {
        return duration(length, TIME.size());
    }

    /** The same in at most so many units, from the largest. */
    public static String duration(Duration length, int units) {
        long[] parts = {length.toDaysPart(), length.toHoursPart(), length.toMinutesPart(), length.toSecondsPart()};
        String text = IntStream.range(0, parts.length)
                .dropWhile(i -> parts[i] <= 0)
                .limit(units)
                .filter(i -> parts[i] > 0)
                .mapToObj(i -> parts[i] + " " + TIME.get(i))
                .collect(Collectors.joining(" "));
        return text.isEmpty() ? "0 s" : text;
    }

    public static String bytes(double number) {
        int unit = 0;
        double left = number;
        while (left >= STEP && unit < BINARY.size() - 1) {
            left /= STEP;
            unit++;
        }
        return String.format(Locale.ROOT, unit == 0 ? "%.0f %s" : "%.1f %s", left, BINARY.get(unit));
    }
}
