package dev.siaga.adapter.prometheus;

import dev.siaga.rules.slo.Indicator.Gauge;
import dev.siaga.rules.slo.Indicator.Latency;
import dev.siaga.rules.slo.Indicator.Queries;
import java.math.BigDecimal;
import java.time.Duration;

/** Indicators in Prometheus' language. Each text has one value at most: sums are taken before anything is divided. */
final class PromQl {
    /** How old a sample may be that Prometheus takes for the present one, unless it is told otherwise. */
    static final Duration LOOK_BACK = Duration.ofMinutes(5);

    private static final int TREND_STEPS = 60;
    private static final BigDecimal MILLION = new BigDecimal(1_000_000);

    private PromQl() {}

    static String increase(String selector, Duration window) {
        return "sum(increase(" + selector + range(window) + "))";
    }

    /** One of the user's queries, as the number of events in the window. A comment at its end must not hide the parenthesis. */
    static String events(Queries queries, String query, Duration window) {
        String sum = "sum(" + query.replace(Queries.WINDOW, duration(window)) + (query.contains("#") ? "\n)" : ")");
        return queries.perSecond() ? sum + " * " + window.toMillis() / 1000.0 : sum;
    }

    static String samples(String selector, Duration window) {
        return "sum(count_over_time(" + selector + range(window) + "))";
    }

    static String good(String selector, Duration window) {
        return "sum(sum_over_time(" + selector + range(window) + "))";
    }

    static String requests(Latency latency, Duration window) {
        return increase(requests(latency), window);
    }

    /** The counters of all requests of a classic histogram. */
    static String requests(Latency latency) {
        return latency.histogram() + "_count" + braces(latency.matchers());
    }

    static String within(Latency latency, Duration window) {
        return increase(within(latency), window);
    }

    /** The counters of a classic histogram's requests that were fast enough. */
    static String within(Latency latency) {
        String matchers = latency.matchers().isEmpty() ? "" : latency.matchers() + ",";
        return latency.histogram() + "_bucket" + braces(matchers + boundary(latency));
    }

    /** One series for each boundary that the histogram has. */
    static String boundaries(Latency latency) {
        return "group by (le) (" + latency.histogram() + "_bucket" + braces(latency.matchers()) + ")";
    }

    static String nativeRequests(Latency latency, Duration window) {
        return "histogram_count(" + increase(histogram(latency), window) + ")";
    }

    static String nativeShareWithin(Latency latency, Duration window) {
        return "histogram_fraction(0, " + threshold(latency) + ", " + increase(histogram(latency), window) + ")";
    }

    static String histogram(Latency latency) {
        return latency.histogram() + braces(latency.matchers());
    }

    /** Without the times of rest at which a ratio was no number: one of them would make the slope none either. */
    static String slope(Gauge gauge) {
        Duration step = gauge.trend().dividedBy(TREND_STEPS);
        return "deriv(((" + gauge.expression() + ") > -Inf)[" + duration(gauge.trend()) + ":" + duration(step) + "])";
    }

    /** In the histogram's unit. */
    static String threshold(Latency latency) {
        return number(latency).toPlainString();
    }

    private static BigDecimal number(Latency latency) {
        return latency.unit().of(latency.threshold()).stripTrailingZeros();
    }

    /** Some client libraries write the boundary of ten seconds as 10, some as 10.0; and beyond a million Go's write 5e+06. */
    private static String boundary(Latency latency) {
        BigDecimal number = number(latency);
        String plain = number.toPlainString();
        if (number.compareTo(MILLION) >= 0) {
            return "le=~\"" + plain.replace(".", "[.]") + "([.]0)?|" + exponential(number) + "\"";
        }
        return plain.contains(".") ? "le=\"" + plain + "\"" : "le=~\"" + plain + "([.]0)?\"";
    }

    private static String exponential(BigDecimal number) {
        int exponent = number.precision() - number.scale() - 1;
        String digits = number.movePointLeft(exponent).stripTrailingZeros().toPlainString();
        return digits.replace(".", "[.]") + "e[+]" + (exponent < 10 ? "0" : "") + exponent;
    }

    static String braces(String matchers) {
        return matchers.isEmpty() ? "" : "{" + matchers + "}";
    }

    static String range(Duration window) {
        return "[" + duration(window) + "]";
    }

    /** A duration as a part of a name, largest unit first: 30d, 1m30s. */
    static String word(Duration duration) {
        return part(duration.toDays(), "d")
                + part(duration.toHoursPart(), "h")
                + part(duration.toMinutesPart(), "m")
                + part(duration.toSecondsPart(), "s")
                + part(duration.toMillisPart(), "ms");
    }

    private static String part(long number, String unit) {
        return number == 0 ? "" : number + unit;
    }

    static String duration(Duration duration) {
        return duration.toMillis() % 1000 == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
    }
}
