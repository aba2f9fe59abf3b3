package dev.siaga.cli.imports;

import dev.siaga.api.v1alpha1.ServiceIndicator;
import dev.siaga.cli.imports.Expression.LabelMatcher;
import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.slo.HistogramUnit;
import dev.siaga.rules.slo.Urgency;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A ServiceSLO on its way: only what its author said, so that the API server fills in the rest. */
final class LevelDraft {
    private static final int LONGEST_NAME = 63;
    private static final int LONGEST_SELECTOR = 1024;
    /** Only spellings that the operator finds again: it would ask for 0.5 where a bucket is called 0.50. */
    private static final Pattern BOUNDARY = Pattern.compile("\"((?:0|[1-9][0-9]{0,6})(?:[.]0|[.][0-9]{0,5}[1-9])?)\"");

    private static final String LABEL_PART = "[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final Pattern LABEL =
            Pattern.compile("(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?%1$s=(?:%1$s)?".formatted(LABEL_PART));

    private static final String ABSENT = "-absent";

    private final List<String> lost = new ArrayList<>();
    private Optional<String> refusal = Optional.empty();
    private Optional<LevelDraft> companion = Optional.empty();
    private final Map<String, Object> metadata = new LinkedHashMap<>();
    private final Map<String, Object> spec = new LinkedHashMap<>();
    private final String origin;
    private final BigDecimal objective;
    private final String prometheus;
    private Duration period = Windows.MONTH;

    LevelDraft(String name, String service, BigDecimal objective, String prometheus) {
        metadata.put("name", word(name));
        spec.put("service", word(service));
        spec.put("objective", Numbers.written(objective.doubleValue()));
        spec.put("indicator", Map.of());
        this.origin = name;
        this.objective = objective;
        this.prometheus = prometheus;
        if (word(name).isEmpty() || word(service).isEmpty()) {
            refusal = Optional.of("its name and its service need a letter from a to z or a digit");
        }
    }

    /** Why the API server wouldn't accept it. */
    Optional<String> refusal() {
        return refusal;
    }

    /** What has no counterpart, a line for each. */
    List<String> lost() {
        return lost;
    }

    /** A second ServiceSLO that belongs to this one. */
    Optional<LevelDraft> companion() {
        return companion;
    }

    BigDecimal objective() {
        return objective;
    }

    /** Its name before that was made fit for Kubernetes. */
    String origin() {
        return origin;
    }

    /** Its name, after its namespace if it has one. */
    String identity() {
        return (metadata.containsKey("namespace") ? metadata.get("namespace") + "/" : "") + metadata.get("name");
    }

    /** As Kubernetes wants names: small letters, digits and hyphens. */
    static String word(String name) {
        String word =
                name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-+|-+$", "");
        return word.substring(0, Math.min(LONGEST_NAME, word.length())).replaceAll("-+$", "");
    }

    LevelDraft described(String text) {
        metadata.put("annotations", Map.of("kubernetes.io/description", text));
        return this;
    }

    LevelDraft in(String namespace) {
        metadata.put("namespace", namespace);
        return this;
    }

    LevelDraft labelled(Map<String, String> labels) {
        Map<String, String> valid = new LinkedHashMap<>();
        labels.forEach((key, value) -> {
            if (LABEL.matcher(key + "=" + value).matches()) {
                valid.put(key, value);
            } else {
                lost.add("%s metadata.labels.%s: Kubernetes doesn't accept it as a label".formatted(origin, key));
            }
        });
        if (!valid.isEmpty()) {
            metadata.put("labels", valid);
        }
        return this;
    }

    LevelDraft rolling(Duration length) {
        period = length;
        spec.put("window", Map.of("length", Windows.text(length)));
        return this;
    }

    /** @param length a week or a month */
    LevelDraft aligned(Duration length, String zone) {
        period = length;
        Map<String, Object> window = new LinkedHashMap<>();
        window.put("type", length.equals(Windows.WEEK) ? "CalendarWeek" : "CalendarMonth");
        window.put("timeZone", zone);
        spec.put("window", window);
        return this;
    }

    /** Call it after the window is set. It leaves out the tiers that the API server would refuse. */
    LevelDraft alerting(List<Alert> alerts) {
        List<Map<String, Object>> tiers = new ArrayList<>();
        for (Alert alert : alerts) {
            alert.impossible(objective, period)
                    .ifPresentOrElse(
                            why -> lost.add("%s: an alert is left out: %s".formatted(origin, why)),
                            () -> tiers.add(alert.tier()));
        }
        if (!tiers.isEmpty()) {
            spec.put("tiers", tiers);
        } else if (!alerts.isEmpty()) {
            lost.add(origin + ": no alert is left, so Siaga's usual tiers open incidents");
        }
        return this;
    }

    /**
     * A service level without data opens only a SEV4. So the source's alert for missing series becomes a second ServiceSLO, whose gauge is 1 while
     * one of them is missing. Call it after the namespace and the labels are set.
     */
    void alertingWhenAbsent(List<Selector> series, Duration after, Urgency severity) {
        String own = word(origin);
        String name = own.substring(0, Math.min(own.length(), LONGEST_NAME - ABSENT.length())) + ABSENT;
        var absent = new LevelDraft(name, spec.get("service").toString(), objective, prometheus);
        metadata.forEach(absent.metadata::putIfAbsent);
        absent.described("The gauge is 1 while the series of the ServiceSLO %s are missing.".formatted(own));
        String missing = series.stream()
                .map(one -> "absent_over_time(%s[%s])".formatted(one.inAnySpelling(), DurationText.of(after)))
                .collect(Collectors.joining(" or "));
        Map<String, Object> level = new LinkedHashMap<>();
        level.put("name", "absent");
        level.put("severity", severity.name());
        level.put("ratio", 1);
        Map<String, Object> saturation = new LinkedHashMap<>();
        saturation.put("gauge", absent.limited("max(%s) or vector(0)".formatted(missing), LONGEST_SELECTOR));
        saturation.put("limit", 1);
        saturation.put("levels", List.of(level));
        absent.spec.remove("objective");
        absent.spec.put("indicator", Map.of("saturation", saturation));
        absent.lost.add("%s: the alert for missing series becomes a second ServiceSLO, %s, which fires after %s"
                .formatted(origin, absent.identity(), DurationText.of(after)));
        companion = Optional.of(absent);
    }

    LevelDraft bad(Selector bad, Selector total) {
        return indicator("ratio", "bad", bad.toString(), "total", total.toString());
    }

    /** Requests within a bucket's boundary are a latency, which says more; anything else is a ratio. */
    LevelDraft good(Selector good, Selector total) {
        String histogram = good.metric().replaceFirst("_bucket$", "");
        Optional<LabelMatcher> le =
                good.matcher("le").filter(matcher -> matcher.operator().equals("="));
        Matcher boundary = BOUNDARY.matcher(le.map(LabelMatcher::value).orElse(""));
        if (good.metric().endsWith("_bucket") && boundary.matches()) {
            Selector buckets = good.without(le.orElseThrow());
            String unit = HistogramUnit.of(histogram).symbol();
            boolean exact = !unit.equals("ns")
                    && !(unit.equals("us") && boundary.group(1).contains("."));
            if (exact && Double.parseDouble(boundary.group(1)) > 0 && countsAll(total, histogram, buckets)) {
                return latency(histogram, buckets.matcherList(), boundary.group(1) + unit, "buckets", "Classic");
            }
        }
        return indicator(
                "ratio",
                "good",
                good.inAnySpelling().toString(),
                "total",
                total.inAnySpelling().toString());
    }

    /** The last bucket of a histogram has the same value as its count. */
    private static boolean countsAll(Selector total, String histogram, Selector buckets) {
        var last = new LabelMatcher("le", "=", "\"+Inf\"");
        return total.matchers().contains(last)
                ? total.without(last).sameAs(buckets)
                : total.sameAs(new Selector(histogram + "_count", buckets.matchers()));
    }

    LevelDraft queries(String bad, String total, boolean perSecond) {
        Map<String, Object> queries = new LinkedHashMap<>();
        queries.put("bad", limited(bad, ServiceIndicator.LONGEST_QUERY));
        queries.put("total", limited(total, ServiceIndicator.LONGEST_QUERY));
        queries.put("perSecond", perSecond);
        spec.put("indicator", Map.of("queries", queries));
        return this;
    }

    /** In parentheses, which a comment at its end doesn't swallow. */
    static String enclosed(String query) {
        return "(" + query + (query.contains("#") ? "\n)" : ")");
    }

    private String limited(String query, int longest) {
        if (query.length() > longest) {
            refusal = Optional.of(Query.tooLong(longest));
        }
        return query;
    }

    /** Pyrra compares the histogram's values with seconds, whatever unit its name ends with. */
    LevelDraft nativeLatency(Selector histogram, String threshold) {
        return latency(
                histogram.metric(),
                histogram.matcherList(),
                threshold,
                "buckets",
                "Native",
                "unit",
                HistogramUnit.of(histogram.metric()) == HistogramUnit.SECONDS ? "" : "Seconds");
    }

    private LevelDraft latency(String histogram, String matchers, String threshold, String... more) {
        return indicator(
                "latency",
                Stream.concat(
                                Stream.of("histogram", histogram, "matchers", matchers, "threshold", threshold),
                                Stream.of(more))
                        .toArray(String[]::new));
    }

    LevelDraft probe(String selector) {
        return indicator("probe", "selector", selector);
    }

    Map<String, Object> manifest() {
        spec.put("prometheus", Map.of("urls", List.of(prometheus)));
        Map<String, Object> manifest = new LinkedHashMap<>();
        manifest.put("apiVersion", "siaga.dev/v1alpha1");
        manifest.put("kind", "ServiceSLO");
        manifest.put("metadata", metadata);
        manifest.put("spec", spec);
        return manifest;
    }

    /** @param fields names and values in turn; an empty value is left out */
    private LevelDraft indicator(String kind, String... fields) {
        Map<String, String> indicator = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            if (!fields[i + 1].isEmpty()) {
                indicator.put(fields[i], limited(fields[i + 1], LONGEST_SELECTOR));
            }
        }
        spec.put("indicator", Map.of(kind, indicator));
        return this;
    }
}
