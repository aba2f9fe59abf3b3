package dev.siaga.cli.imports;

import dev.siaga.api.v1alpha1.ServiceIndicator;
import dev.siaga.cli.imports.Expression.LabelMatcher;
import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.rules.slo.HistogramUnit;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A ServiceSLO on its way: only what its author said, so that the API server fills in the rest. */
final class LevelDraft {
    private static final int LONGEST_NAME = 63;
    private static final int LONGEST_SELECTOR = 1024;
    private static final Pattern BOUNDARY = Pattern.compile("\"([0-9]{1,9}(?:[.][0-9]{1,6})?)\"");
    private static final String LABEL_PART = "[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final Pattern LABEL =
            Pattern.compile("(?:[a-z0-9](?:[-a-z0-9.]{0,251}[a-z0-9])?/)?%1$s=(?:%1$s)?".formatted(LABEL_PART));

    private final List<String> droppedLabels = new ArrayList<>();
    private Optional<String> refusal = Optional.empty();
    private final Map<String, Object> metadata = new LinkedHashMap<>();
    private final Map<String, Object> spec = new LinkedHashMap<>();
    private final String origin;
    private final String prometheus;

    LevelDraft(String name, String service, BigDecimal objective, String prometheus) {
        metadata.put("name", word(name));
        spec.put("service", word(service));
        spec.put("objective", number(objective.stripTrailingZeros()));
        spec.put("indicator", Map.of());
        this.origin = name;
        this.prometheus = prometheus;
        if (word(name).isEmpty() || word(service).isEmpty()) {
            refusal = Optional.of("its name and its service need a letter from a to z or a digit");
        }
    }

    /** Why the API server wouldn't accept it. */
    Optional<String> refusal() {
        return refusal;
    }

    List<String> droppedLabels() {
        return droppedLabels;
    }

    /** Its name before that was made fit for Kubernetes. */
    String origin() {
        return origin;
    }

    /** Its name, after its namespace if it has one. */
    String identity() {
        return (metadata.containsKey("namespace") ? metadata.get("namespace") + "/" : "") + metadata.get("name");
    }

    /** As people write it: 99, not 99.0. */
    private static Number number(BigDecimal percent) {
        return percent.scale() <= 0 ? (Number) percent.intValueExact() : (Number) percent.doubleValue();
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
                droppedLabels.add(key);
            }
        });
        if (!valid.isEmpty()) {
            metadata.put("labels", valid);
        }
        return this;
    }

    LevelDraft over(Map<String, Object> window) {
        spec.put("window", window);
        return this;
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
                return latency(histogram, buckets.matcherList(), boundary.group(1) + unit, "Classic");
            }
        }
        return indicator("ratio", "good", good.toString(), "total", total.toString());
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
            refusal = Optional.of("a query is longer than %d characters: shorten it, for example with a recording rule"
                    .formatted(longest));
        }
        return query;
    }

    LevelDraft latency(String histogram, String matchers, String threshold, String buckets) {
        return matchers.isEmpty()
                ? indicator("latency", "histogram", histogram, "threshold", threshold, "buckets", buckets)
                : indicator(
                        "latency",
                        "histogram",
                        histogram,
                        "matchers",
                        matchers,
                        "threshold",
                        threshold,
                        "buckets",
                        buckets);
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

    private LevelDraft indicator(String kind, String... fields) {
        Map<String, String> indicator = new LinkedHashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            indicator.put(fields[i], limited(fields[i + 1], LONGEST_SELECTOR));
        }
        spec.put("indicator", Map.of(kind, indicator));
        return this;
    }
}
