package dev.siaga.lab.scale;

import static dev.siaga.lab.estate.Verdict.hundredths;

import java.time.Duration;
import java.util.List;

/** Durations and their percentiles, as the benchmark prints them. */
final class Seconds {
    private Seconds() {}

    static Duration at(List<Duration> sorted, double share) {
        return sorted.get((int) Math.min(sorted.size() - 1, Math.floor(share * sorted.size())));
    }

    static String of(List<Duration> sorted, double share) {
        return sorted.isEmpty() ? "none" : seconds(at(sorted, share));
    }

    static String seconds(Duration duration) {
        return hundredths(duration.toMillis() / 1000.0);
    }
}
