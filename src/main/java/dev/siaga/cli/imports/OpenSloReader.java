package dev.siaga.cli.imports;

import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.ImportedLevels.Harvest;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** OpenSLO's version 1: an SLO, with its indicator in place or as a document of its own in the same file. */
final class OpenSloReader {
    private final Map<String, Part> indicators = new HashMap<>();
    private final Harvest harvest;
    private final String prometheus;

    OpenSloReader(List<Part> documents, Harvest harvest, String prometheus) {
        this.harvest = harvest;
        this.prometheus = prometheus;
        documents.stream()
                .filter(document -> document.text("kind").filter("SLI"::equals).isPresent())
                .forEach(document -> document.part("metadata")
                        .flatMap(metadata -> metadata.text("name"))
                        .ifPresent(name -> indicators.put(name, document)));
    }

    void read(Part document, String version, String kind) {
        if (!version.equals("openslo/v1")) {
            throw new IllegalArgumentException(version + " is not known: write it as openslo/v1");
        }
        document.part("metadata").ifPresent(metadata -> metadata.text("name"));
        switch (kind) {
            case "SLO" ->
                document.part("spec")
                        .ifPresentOrElse(
                                spec -> level(document, spec),
                                () -> harvest.refused(document.path("spec"), "it is missing"));
            case "SLI" -> document.part("spec").ifPresent(spec -> spec.text("description"));
            default -> {
                document.has("spec");
                document.part("metadata").ifPresent(metadata -> metadata.text("displayName"));
                harvest.lost(document.path(), "a document of kind %s has no counterpart".formatted(kind));
            }
        }
    }

    private void level(Part document, Part spec) {
        Optional<Part> metadata = document.part("metadata");
        String name = metadata.flatMap(m -> m.text("name")).orElse("");
        Map<String, String> labels = metadata.map(m -> m.texts("labels")).orElseGet(Map::of);
        Optional<String> description = spec.text("description").or(() -> metadata.flatMap(m -> m.text("displayName")));
        Map<String, Object> window = window(spec);
        if (spec.text("budgetingMethod")
                .filter(method -> !method.equals("Occurrences"))
                .isPresent()) {
            harvest.lost(spec.path("budgetingMethod"), "Siaga counts events, not slices of time: the budget differs");
        }
        harvest.alerting(spec, "alertPolicies");
        Optional<String> reference = spec.text("indicatorRef");
        Optional<Part> indicator = spec.part("indicator").or(() -> reference.map(indicators::get));
        Optional<Part> ratio = indicator.flatMap(i -> i.part("spec")).flatMap(s -> s.part("ratioMetric"));
        indicator.flatMap(i -> i.part("metadata")).ifPresent(m -> {
            m.text("name");
            m.text("displayName");
        });
        List<Part> objectives = spec.parts("objectives");
        String service = spec.text("service").orElse(name);
        if (ratio.isEmpty()) {
            indicator.flatMap(i -> i.part("spec")).ifPresent(s -> s.has("thresholdMetric"));
            objectives.forEach(objective -> List.of("op", "value", "target", "targetPercent", "displayName")
                    .forEach(objective::has));
            harvest.refused(
                    spec.path(reference.isPresent() ? "indicatorRef" : "indicator"),
                    reference.isPresent() && indicator.isEmpty()
                            ? "the SLI %s is not in this file: put it there".formatted(reference.get())
                            : "Siaga counts events, and there is no ratioMetric");
            return;
        }
        if (objectives.isEmpty()) {
            List.of("counter", "good", "bad", "total").forEach(ratio.get()::has);
            harvest.refused(spec.path("objectives"), "there is none: add one, such as target: 0.999");
        }
        for (Part objective : objectives) {
            Optional<BigDecimal> percent = objective
                    .text("targetPercent")
                    .flatMap(Numbers::percent)
                    .or(() -> objective.text("target").flatMap(Numbers::share));
            objective.text("displayName");
            if (percent.isEmpty()) {
                harvest.refused(objective.path("target"), "no share between 0 and 1, such as 0.999");
                continue;
            }
            String called = objectives.size() == 1 ? name : name + "-" + (objectives.indexOf(objective) + 1);
            var draft = new LevelDraft(called, service, percent.get(), prometheus)
                    .labelled(labels)
                    .over(window);
            description.ifPresent(draft::described);
            if (measured(ratio.get(), draft)) {
                harvest.level(draft);
            }
        }
    }

    private boolean measured(Part ratio, LevelDraft draft) {
        Optional<Query> all = query(ratio, "total");
        Optional<Query> good = query(ratio, "good");
        Optional<Query> bad = query(ratio, "bad");
        Optional<Query> some = good.or(() -> bad);
        Optional<Selector> total = all.map(Query::tree).flatMap(Counter::ofTotal);
        Optional<Selector> counter = some.map(Query::tree).flatMap(Counter::of);
        Optional<Selector> opposite =
                total.flatMap(whole -> some.flatMap(query -> Counter.takenFrom(whole, query.tree())));
        Optional<Selector> counted = counter.or(() -> opposite);
        if (total.isEmpty() || counted.isEmpty()) {
            ratio.has("raw");
            ratio.has("rawType");
            harvest.refused(
                    some.filter(_ -> total.isPresent())
                            .map(Query::path)
                            .orElse(ratio.path(total.isEmpty() ? "total" : "good")),
                    "it isn't the sum of one counter's rate: write indicator.queries by hand");
            return false;
        }
        if (good.isPresent() == counter.isPresent()) {
            draft.good(counted.get(), total.get());
        } else {
            draft.bad(counted.get(), total.get());
        }
        Query.reportGrouping(harvest, some.get(), all.get());
        return true;
    }

    private Optional<Query> query(Part ratio, String name) {
        boolean gauge = ratio.text("counter").filter("false"::equals).isPresent();
        return ratio.part(name).flatMap(metric -> metric.part("metricSource")).flatMap(source -> {
            source.text("metricSourceRef");
            source.text("type")
                    .filter(type -> !type.toLowerCase(Locale.ROOT).contains("prometheus"))
                    .ifPresent(type -> harvest.lost(
                            source.path("type"),
                            "Siaga asks a Prometheus, and not %s: check the query".formatted(type)));
            Optional<Query> query = Query.read(
                    ratio.path(name), source.part("spec").flatMap(spec -> spec.text("query", "promql")), harvest);
            if (gauge && query.filter(read -> !Counter.rated(read.tree())).isPresent()) {
                harvest.lost(
                        ratio.path(name),
                        "counter is false, but Siaga reads these series as a counter: name one in indicator.ratio");
            }
            return query;
        });
    }

    private Map<String, Object> window(Part spec) {
        Optional<Part> window = spec.part("timeWindow");
        Optional<String> duration = window.flatMap(w -> w.text("duration"));
        Optional<Part> calendar = window.flatMap(w -> w.part("calendar"));
        window.ifPresent(w -> w.flag("isRolling"));
        if (calendar.isPresent()) {
            String zone = calendar.get().text("timeZone").orElse("UTC");
            String type = duration.filter("1M"::equals).isPresent()
                    ? "CalendarMonth"
                    : duration.filter(d -> d.equals("1w") || d.equals("7d")).isPresent() ? "CalendarWeek" : "";
            Optional<String> start = calendar.get().text("startTime");
            if (!type.isEmpty()) {
                if (start.filter(time -> !isUsualStart(time, type)).isPresent()) {
                    harvest.lost(
                            calendar.get().path("startTime"),
                            "Siaga's weeks begin on Monday and its months on the first day, at midnight: the budget resets at another time");
                }
                Map<String, Object> aligned = new LinkedHashMap<>();
                aligned.put("type", type);
                aligned.put("timeZone", zone);
                return aligned;
            }
            harvest.lost(
                    window.get().path("calendar"),
                    "only months and weeks begin with the calendar: the window rolls instead");
        }
        return duration.flatMap(text -> Windows.rolling(
                        text.replace("1M", "30d").replace("1Q", "90d").replace("1Y", "365d")))
                .orElseGet(() -> {
                    harvest.lost(spec.path("timeWindow"), "no period from 1h to 1y, such as 4w: 30 days are taken");
                    return Map.of("length", "30d");
                });
    }

    private static boolean isUsualStart(String time, String type) {
        try {
            LocalDateTime start = LocalDateTime.parse(time.replace(' ', 'T'));
            return start.toLocalTime().equals(LocalTime.MIDNIGHT)
                    && (type.equals("CalendarWeek")
                            ? start.getDayOfWeek() == DayOfWeek.MONDAY
                            : start.getDayOfMonth() == 1);
        } catch (DateTimeParseException _) {
            return false;
        }
    }
}
