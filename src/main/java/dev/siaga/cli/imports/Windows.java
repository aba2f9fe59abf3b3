package dev.siaga.cli.imports;

import dev.siaga.operator.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Periods as Prometheus and OpenSLO write them: 4w, 30d, 1w2d, 12h. */
final class Windows {
    private static final Pattern PERIOD = Pattern.compile("(?:[0-9]{1,5}[ywdhm])+");
    private static final Pattern PART = Pattern.compile("([0-9]+)([ywdhm])");
    private static final int MINUTES = 60;
    private static final int DAY = 24 * MINUTES;
    private static final int LONGEST = 366 * DAY;
    private static final Map<String, Integer> UNITS =
            Map.of("y", 365 * DAY, "w", 7 * DAY, "d", DAY, "h", MINUTES, "m", 1);

    private Windows() {}

    static Optional<Map<String, Object>> rolling(String period) {
        if (!PERIOD.matcher(period).matches()) {
            return Optional.empty();
        }
        long minutes =
                PART.matcher(period).results().mapToLong(Windows::minutes).sum();
        if (minutes < MINUTES || minutes > LONGEST) {
            return Optional.empty();
        }
        return Optional.of(Map.of(
                "length", minutes % DAY == 0 ? minutes / DAY + "d" : DurationText.of(Duration.ofMinutes(minutes))));
    }

    private static long minutes(MatchResult part) {
        return Long.parseLong(part.group(1)) * UNITS.get(part.group(2));
    }
}
