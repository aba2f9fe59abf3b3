package dev.siaga.cli.imports;

import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.ImportedLevels.Harvest;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** OpenSLO's version 1: an SLO, with its indicator in place or as a document of its own in the same file. */
final class OpenSloReader {
    private static final Set<String> REFERRED_TO = Set.of("SLI", "AlertPolicy", "AlertCondition");
    /** OpenSLO doesn't say for how long data must be missing. */
    private static final Duration ABSENT_AFTER = Duration.ofMinutes(5);

    private final Map<List<String>, Part> referredTo = new HashMap<>();
    private final Harvest harvest;
    private final String prometheus;

    OpenSloReader(List<Part> documents, Harvest harvest, String prometheus) {
        this.harvest = harvest;
        this.prometheus = prometheus;
        for (Part document : documents) {
            String kind = document.at("kind").orElse("");
            String name = document.at("metadata", "name").orElse("");
            if (Source.of(document) == Source.OPEN_SLO
                    && REFERRED_TO.contains(kind)
                    && referredTo.put(List.of(kind, name), document) != null) {
                harvest.lost(
                        "line " + document.line(), "the %s %s occurs again: the last one counts".formatted(kind, name));
            }
        }
    }

    /** @return whether its fields that nobody has read are to be reported */
    boolean read(Part document) {
        String kind = document.at("kind").orElse("");
        if (!kind.equals("SLO") && !REFERRED_TO.contains(kind)) {
            harvest.skipped(document, "it has no counterpart");
            return false;
        }
        String version = document.at("apiVersion").orElse("");
        if (!version.equals("openslo/v1")) {
            harvest.refused(
                    document.path("apiVersion"), "%s isn't supported: convert it to openslo/v1".formatted(version));
            return false;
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
                return false;
            }
        }
        return true;
    }

    private Optional<Part> document(String kind, String name) {
        return Optional.ofNullable(referredTo.get(List.of(kind, name)));
    }

    private void level(Part document, Part spec) {
        Optional<Part> metadata = document.part("metadata");
        String name = metadata.flatMap(m -> m.text("name")).orElse("");
        Map<String, String> labels = metadata.map(m -> m.texts("labels")).orElseGet(Map::of);
        Optional<String> description = spec.text("description").or(() -> metadata.flatMap(m -> m.text("displayName")));
        UnaryOperator<LevelDraft> window = window(spec);
        if (spec.text("budgetingMethod")
                .filter(method -> !method.equals("Occurrences"))
                .isPresent()) {
            harvest.lost(spec.path("budgetingMethod"), "Siaga counts events, not slices of time: the budget differs");
        }
        Optional<String> reference = spec.text("indicatorRef");
        Optional<Part> indicator = spec.part("indicator").or(() -> reference.flatMap(sli -> document("SLI", sli)));
        Optional<Part> ratio = indicator.flatMap(i -> i.part("spec")).flatMap(s -> s.part("ratioMetric"));
        indicator.flatMap(i -> i.part("metadata")).ifPresent(m -> {
            m.text("name");
            m.text("displayName");
        });
        List<Part> objectives = spec.parts("objectives");
        String service = spec.text("service").orElse(name);
        if (ratio.isEmpty()) {
            spec.has("alertPolicies");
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
        var policies = new OpenSloAlerts(spec, this::document, harvest);
        for (int i = 0; i < objectives.size(); i++) {
            Part objective = objectives.get(i);
            Optional<BigDecimal> percent = objective
                    .text("targetPercent")
                    .flatMap(Numbers::percent)
                    .or(() -> objective.text("target").flatMap(Numbers::share));
            objective.text("displayName");
            if (percent.isEmpty()) {
                harvest.refused(objective.path("target"), "no share between 0 and 1, such as 0.999");
                continue;
            }
            String called = objectives.size() == 1 ? name : name + "-" + (i + 1);
            var draft = window.apply(new LevelDraft(called, service, percent.get(), prometheus))
                    .labelled(labels)
                    .alerting(policies.alerts());
            description.ifPresent(draft::described);
            if (measured(ratio.get(), draft, policies)) {
                harvest.level(draft);
            }
        }
    }

    private boolean measured(Part ratio, LevelDraft draft, OpenSloAlerts policies) {
        int refusals = harvest.refusals();
        Optional<Query> all = query(ratio, "total");
        Optional<Query> good = query(ratio, "good");
        Optional<Query> bad = query(ratio, "bad");
        if (harvest.refusals() > refusals) {
            return false;
        }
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
        policies.withoutData()
                .ifPresent(severity -> draft.alertingWhenAbsent(List.of(total.get()), ABSENT_AFTER, severity));
        Query.reportGrouping(harvest, some.get(), all.get());
        Query.reportInstantRate(harvest, some.get(), all.get());
        return true;
    }

    private Optional<Query> query(Part ratio, String name) {
        boolean gauge = ratio.has("counter") && ratio.isAt(false, "counter");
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

    /** What gives a draft its window. */
    private UnaryOperator<LevelDraft> window(Part spec) {
        Optional<Part> window = spec.part("timeWindow");
        String duration = window.flatMap(w -> w.text("duration")).orElse("");
        Optional<Duration> period = Windows.period(duration);
        Optional<Part> calendar = window.flatMap(w -> w.part("calendar"));
        window.ifPresent(w -> w.has("isRolling"));
        if (calendar.isPresent()) {
            String zone = calendar.get().text("timeZone").orElse("UTC");
            Optional<String> start = calendar.get().text("startTime");
            boolean week = period.filter(Windows.WEEK::equals).isPresent();
            if (week || duration.equals("1M")) {
                if (start.filter(time -> !isUsualStart(time, week)).isPresent()) {
                    harvest.lost(
                            calendar.get().path("startTime"),
                            "Siaga's weeks begin on Monday and its months on the first day, at midnight: the budget resets at another time");
                }
                return draft -> draft.aligned(period.orElseThrow(), zone);
            }
            harvest.lost(
                    window.get().path("calendar"),
                    "only months and weeks begin with the calendar: the window rolls instead");
        }
        if (period.isEmpty()) {
            harvest.lost(spec.path("timeWindow"), "no period from 1h to 1y, such as 4w: 30 days are taken");
        } else if (duration.matches(".*[MQY].*")) {
            harvest.lost(spec.path("timeWindow"), "%s is taken as %s".formatted(duration, Windows.text(period.get())));
        }
        return draft -> draft.rolling(period.orElse(Windows.MONTH));
    }

    private static boolean isUsualStart(String time, boolean week) {
        try {
            LocalDateTime start = LocalDateTime.parse(time.replace(' ', 'T'));
            return start.toLocalTime().equals(LocalTime.MIDNIGHT)
                    && (week ? start.getDayOfWeek() == DayOfWeek.MONDAY : start.getDayOfMonth() == 1);
        } catch (DateTimeParseException _) {
            return false;
        }
    }
}
