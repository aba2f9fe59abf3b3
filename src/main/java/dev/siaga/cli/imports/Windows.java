package dev.siaga.cli.imports;

import dev.siaga.operator.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Durations as Prometheus and OpenSLO write them: 4w, 30d, 1w2d, 672h0m0s, 1Q. */
final class Windows {
    static final Duration WEEK = Duration.ofDays(7);
    static final Duration MONTH = Duration.ofDays(30);

    private static final Pattern PART = Pattern.compile("([0-9]{1,8})([YQMywdhms])");
    private static final Pattern WHOLE = Pattern.compile("(?:%s){1,6}".formatted(PART));
    private static final Duration SHORTEST = Duration.ofHours(1);
    private static final Duration LONGEST = Duration.ofDays(366);
    private static final Map<String, Duration> UNITS = Map.of(
            "Y", Duration.ofDays(365),
            "Q", Duration.ofDays(90),
            "M", MONTH,
            "y", Duration.ofDays(365),
            "w", WEEK,
            "d", Duration.ofDays(1),
            "h", Duration.ofHours(1),
            "m", Duration.ofMinutes(1),
            "s", Duration.ofSeconds(1));

    private Windows() {}

    static Optional<Duration> duration(String text) {
        return Optional.of(text)
                .filter(WHOLE.asMatchPredicate())
                .flatMap(whole -> PART.matcher(whole)
                        .results()
                        .map(part -> UNITS.get(part.group(2)).multipliedBy(Long.parseLong(part.group(1))))
                        .reduce(Duration::plus))
                .filter(duration -> duration.compareTo(LONGEST) <= 0);
    }

    /** One that a budget can be for. */
    static Optional<Duration> period(String text) {
        return duration(text).filter(period -> period.compareTo(SHORTEST) >= 0);
    }

    static String text(Duration period) {
        return period.equals(Duration.ofDays(period.toDays())) ? period.toDays() + "d" : DurationText.of(period);
    }
}
