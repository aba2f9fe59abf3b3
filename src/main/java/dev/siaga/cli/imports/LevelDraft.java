package dev.siaga.cli.imports;

import dev.siaga.rules.slo.HistogramUnit;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A ServiceSLO on its way: only what its author said, so that the API server fills in the rest. */
final class LevelDraft {
    private static final int LONGEST_NAME = 63;
    private static final Pattern BUCKET =
            Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)_bucket\\s*\\{(.*)}", Pattern.DOTALL);
    private static final Pattern COUNT =
            Pattern.compile("([a-zA-Z_:][a-zA-Z0-9_:]*)_count\\s*(?:\\{(.*)})?", Pattern.DOTALL);
    private static final Pattern BOUNDARY =
            Pattern.compile("(^|,)\\s*le\\s*=\\s*\"([0-9]{1,9}(?:[.][0-9]{1,6})?)\"\\s*,?");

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
        if (!labels.isEmpty()) {
            metadata.put("labels", labels);
        }
        return this;
    }

    LevelDraft over(Map<String, Object> window) {
        spec.put("window", window);
        return this;
    }

    LevelDraft bad(String bad, String total) {
        return indicator("ratio", "bad", bad, "total", total);
    }

    /** Requests within a bucket's boundary are a latency, which says more; anything else is a ratio. */
    LevelDraft good(String good, String total) {
        Matcher bucket = BUCKET.matcher(good);
        Matcher count = COUNT.matcher(total);
        if (bucket.matches() && count.matches() && bucket.group(1).equals(count.group(1))) {
            Matcher boundary = BOUNDARY.matcher(bucket.group(2));
            String matchers = count.group(2) == null ? "" : count.group(2).strip();
            if (boundary.find() && tidy(boundary.replaceFirst("$1")).equals(tidy(matchers))) {
                String unit = HistogramUnit.of(bucket.group(1)).symbol();
                if (!unit.equals("ns")
                        && !(unit.equals("us") && boundary.group(2).contains("."))) {
                    return latency(bucket.group(1), matchers, boundary.group(2) + unit, "Classic");
                }
            }
        }
        return indicator("ratio", "good", good, "total", total);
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
            indicator.put(fields[i], fields[i + 1]);
        }
        spec.put("indicator", Map.of(kind, indicator));
        return this;
    }

    private static String tidy(String matchers) {
        return matchers.replaceAll("\\s+", "").replaceAll("^,|,$", "");
    }
}
