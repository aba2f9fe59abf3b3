package dev.siaga.rules.slo;

import dev.siaga.rules.slo.Reading.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Refuses figures that can't be true and would look healthy. More bad events than events aren't refused: that is a total
 * failure, and somebody must be called.
 */
public final class Plausibility {
    /** Two series may be scraped so far apart, and differ by the events of that time. */
    private static final Duration SCRAPES_APART = Duration.ofMinutes(1);

    private static final double LARGEST_SHARE = 0.5;
    /** Prometheus extrapolates each series by itself, which matters in short windows and where series come and go. */
    private static final double EXTRAPOLATION = 0.01;

    private static final double FEW_EVENTS = 10;

    private Plausibility() {}

    /** @param bad negative if more events are good than there are events */
    public static Reading<Counts> reading(
            double bad, double total, Duration window, Instant at, List<Evidence> evidence) {
        if (total < 0) {
            return new Reading.Senseless<>("total is negative, %.0f: it must count events".formatted(total), evidence);
        }
        double share = Math.min(LARGEST_SHARE, (double) SCRAPES_APART.toMillis() / window.toMillis()) + EXTRAPOLATION;
        if (-bad > FEW_EVENTS + share * total) {
            return new Reading.Senseless<>(
                    "%.0f good events are far above the total of %.0f: each event must count once in both, and a probe must be 0 or 1"
                            .formatted(total - bad, total),
                    evidence);
        }
        if (total == 0 && bad > FEW_EVENTS) {
            return new Reading.Senseless<>(
                    "there are %.0f bad events, but the total is 0: total must count the bad events too".formatted(bad),
                    evidence);
        }
        return new Reading.Measured<>(new Counts(total > 0 ? Math.max(0, bad) : 0, total), at, evidence);
    }
}
