package dev.siaga.cli.imports;

import dev.siaga.api.v1alpha1.ServiceIndicator;
import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.ImportedLevels.Harvest;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;

/** Pyrra's ServiceLevelObjective. */
final class PyrraReader {
    private PyrraReader() {}

    static void read(Part document, Harvest harvest, String prometheus) {
        Optional<Part> metadata = document.part("metadata");
        String name = metadata.flatMap(m -> m.text("name")).orElse("");
        Part spec = document.part("spec").orElse(document);
        Optional<BigDecimal> objective = spec.text("target").flatMap(Numbers::percent);
        Optional<Map<String, Object>> window = spec.text("window").flatMap(Windows::rolling);
        Optional<String> description = spec.text("description");
        if (objective.isEmpty() || window.isEmpty()) {
            spec.has("indicator");
            spec.has("alerting");
            harvest.refused(
                    spec.path(objective.isEmpty() ? "target" : "window"),
                    objective.isEmpty() ? "no percentage between 1 and 100" : "no period from 1h to 1y, such as 4w");
            return;
        }
        var draft = new LevelDraft(name, name, objective.get(), prometheus).over(window.get());
        metadata.ifPresent(m -> {
            m.text("namespace").ifPresent(draft::in);
            draft.labelled(m.texts("labels"));
            ignoreWhatKubectlWrote(m);
        });
        description.ifPresent(draft::described);
        harvest.alerting(spec, "alerting");
        if (spec.isAt(true, "alerting", "disabled") || spec.isAt(false, "alerting", "burnrates")) {
            harvest.disabled(spec.path("alerting"));
        }
        if (spec.has("partial_response_strategy")) {
            harvest.lost(spec.path("partial_response_strategy"), "a partial answer is always unknown to Siaga");
        }
        Optional<Part> indicator = spec.part("indicator");
        if (indicator.map(i -> measured(i, draft, harvest)).orElse(false)) {
            harvest.level(draft);
        } else {
            harvest.refused(
                    spec.path("indicator"),
                    "it has none of ratio, latency, latencyNative and bool_gauge with a selector");
        }
    }

    static void ignoreWhatKubectlWrote(Part metadata) {
        metadata.part("annotations")
                .ifPresent(annotations -> annotations.text("kubectl.kubernetes.io/last-applied-configuration"));
    }

    private static boolean measured(Part indicator, LevelDraft draft, Harvest harvest) {
        for (String kind : new String[] {"ratio", "latency", "latencyNative", "bool_gauge"}) {
            Optional<Part> found = indicator.part(kind);
            if (found.isPresent()) {
                Part counted = found.get();
                if (counted.has("grouping")) {
                    harvest.lost(counted.path("grouping"), Query.ONE_SUM);
                }
                return measured(kind, counted, draft, harvest);
            }
        }
        return false;
    }

    private static boolean measured(String kind, Part counted, LevelDraft draft, Harvest harvest) {
        Optional<Selector> total = metric(counted, "total", harvest);
        switch (kind) {
            case "ratio" -> {
                Optional<Selector> errors = metric(counted, "errors", harvest);
                errors.ifPresent(bad -> total.ifPresent(all -> draft.bad(bad, all)));
                return errors.isPresent() && total.isPresent();
            }
            case "latency" -> {
                Optional<Selector> success = metric(counted, "success", harvest);
                success.ifPresent(good -> total.ifPresent(all -> draft.good(good, all)));
                return success.isPresent() && total.isPresent();
            }
            case "latencyNative" -> {
                Optional<String> latency =
                        counted.text("latency").filter(text -> text.matches(ServiceIndicator.THRESHOLD));
                Optional<Selector> histogram = total.filter(all -> !all.metric().isEmpty());
                latency.ifPresent(threshold -> histogram.ifPresent(
                        all -> draft.latency(all.metric(), all.matcherList(), threshold, "Native")));
                return latency.isPresent() && histogram.isPresent();
            }
            default -> {
                Optional<Selector> gauge = selector(counted, harvest);
                gauge.map(Selector::toString).ifPresent(draft::probe);
                return gauge.isPresent();
            }
        }
    }

    private static Optional<Selector> metric(Part counted, String name, Harvest harvest) {
        return counted.part(name).flatMap(query -> selector(query, harvest));
    }

    private static Optional<Selector> selector(Part part, Harvest harvest) {
        return Query.read(part.path("metric"), part.text("metric"), harvest)
                .map(Query::tree)
                .flatMap(Counter::of);
    }
}
