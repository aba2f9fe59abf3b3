package dev.siaga.adapter.prometheus;

import dev.siaga.rules.slo.Counts;
import dev.siaga.rules.slo.Indicator;
import dev.siaga.rules.slo.Indicator.BadOfTotal;
import dev.siaga.rules.slo.Indicator.GoodOfTotal;
import dev.siaga.rules.slo.Indicator.Latency;
import dev.siaga.rules.slo.Indicator.Probe;
import dev.siaga.rules.slo.Indicator.Queries;
import dev.siaga.rules.slo.Plausibility;
import dev.siaga.rules.slo.Reading;
import dev.siaga.rules.slo.Reading.Measured;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.Instant;

/** Reads those events of an indicator whose series carry a label, or all others. */
@Singleton
public class PartReader {
    private final IndicatorReader reader;

    public PartReader(IndicatorReader reader) {
        this.reader = reader;
    }

    /** The series that are meant: those with this value of the label, or those without it. */
    public record Part(String label, String value, boolean with) {
        public Part others() {
            return new Part(label, value, !with);
        }

        String matcher() {
            String quoted = value.replace("\\", "\\\\").replace("\"", "\\\"");
            return label + (with ? "=\"" : "!=\"") + quoted + "\"";
        }
    }

    public Reading<Counts> counts(PrometheusAccess access, Indicator indicator, Part part, Instant from, Instant to) {
        // A canary that has failed from its first request on has no series of good ones: counted like bad ones, they
        // may be missing.
        if (indicator instanceof GoodOfTotal(String good, String total)) {
            return turned(
                    reader.counts(access, of(new BadOfTotal(good, total), part), from, to), Duration.between(from, to));
        }
        return reader.counts(access, of(indicator, part), from, to);
    }

    private static Reading<Counts> turned(Reading<Counts> reading, Duration window) {
        return reading instanceof Measured<Counts>(Counts counts, Instant at, var evidence)
                ? Plausibility.reading(counts.total() - counts.bad(), counts.total(), window, at, evidence)
                : reading;
    }

    static Indicator of(Indicator indicator, Part part) {
        String matcher = part.matcher();
        return switch (indicator) {
            case BadOfTotal(String bad, String total) ->
                new BadOfTotal(matching(bad, matcher), matching(total, matcher));
            case GoodOfTotal(String good, String total) ->
                new GoodOfTotal(matching(good, matcher), matching(total, matcher));
            case Queries _ -> throw new IllegalArgumentException("the definition refuses a canary beside queries");
            case Probe(String selector) -> new Probe(matching(selector, matcher));
            case Latency latency ->
                new Latency(
                        latency.histogram(),
                        joined(latency.matchers(), matcher),
                        latency.threshold(),
                        latency.buckets(),
                        latency.unit());
        };
    }

    /** A selector is a name, matchers in braces, or both: its last brace closes the matchers. */
    private static String matching(String selector, String matcher) {
        String text = selector.strip();
        if (!text.endsWith("}")) {
            return text + "{" + matcher + "}";
        }
        return joined(text.substring(0, text.length() - 1), matcher) + "}";
    }

    private static String joined(String matchers, String matcher) {
        String text = matchers.strip();
        return text.isEmpty() || text.endsWith("{") || text.endsWith(",") ? text + matcher : text + "," + matcher;
    }
}
