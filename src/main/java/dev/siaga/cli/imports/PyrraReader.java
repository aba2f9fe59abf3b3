package dev.siaga.cli.imports;

import dev.siaga.api.v1alpha1.ServiceIndicator;
import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.ImportedLevels.Harvest;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Pyrra's ServiceLevelObjective. */
final class PyrraReader {
    private PyrraReader() {}

    static void read(Part document, Harvest harvest, String prometheus) {
        Optional<Part> metadata = document.part("metadata");
        String name = metadata.flatMap(m -> m.text("name")).orElse("");
        Part spec = document.part("spec").orElse(document);
        Optional<BigDecimal> objective = spec.text("target").flatMap(Numbers::percent);
        Optional<Duration> window = spec.text("window").flatMap(Windows::period);
        Optional<String> description = spec.text("description");
        if (objective.isEmpty() || window.isEmpty()) {
            spec.has("indicator");
            spec.has("alerting");
            harvest.refused(
                    spec.path(objective.isEmpty() ? "target" : "window"),
                    objective.isEmpty() ? "no percentage between 1 and 100" : "no period from 1h to 1y, such as 4w");
            return;
        }
        var draft = new LevelDraft(name, name, objective.get(), prometheus).rolling(window.get());
        metadata.ifPresent(m -> {
            m.text("namespace").ifPresent(draft::in);
            draft.labelled(m.texts("labels"));
            ignoreWhatKubectlWrote(m);
        });
        description.ifPresent(draft::described);
        harvest.alerting(spec, "alerting");
        if (spec.has("partial_response_strategy")) {
            harvest.lost(spec.path("partial_response_strategy"), "a partial answer is always unknown to Siaga");
        }
        List<Selector> watched = new ArrayList<>();
        if (measured(spec, draft, watched, harvest)) {
            var alerts = new PyrraAlerts(spec, window.get(), harvest);
            draft.alerting(alerts.alerts());
            if (alerts.alertsWhenAbsent() && !watched.isEmpty()) {
                draft.alertingWhenAbsent(watched, alerts.absentAfter(objective.get()), alerts.absentSeverity());
            }
            harvest.level(draft);
        }
    }

    static void ignoreWhatKubectlWrote(Part metadata) {
        metadata.part("annotations")
                .ifPresent(annotations -> annotations.text("kubectl.kubernetes.io/last-applied-configuration"));
    }

    /** @param watched gets the series whose absence Pyrra alerts on */
    private static boolean measured(Part spec, LevelDraft draft, List<Selector> watched, Harvest harvest) {
        for (String kind : List.of("ratio", "latency", "latencyNative", "bool_gauge")) {
            Optional<Part> found = spec.part("indicator").flatMap(indicator -> indicator.part(kind));
            if (found.isPresent()) {
                Part counted = found.get();
                if (counted.has("grouping")) {
                    harvest.lost(counted.path("grouping"), Query.ONE_SUM);
                }
                return measured(kind, counted, draft, watched, harvest);
            }
        }
        harvest.refused(spec.path("indicator"), "it has none of ratio, latency, latencyNative and bool_gauge");
        return false;
    }

    private static boolean measured(
            String kind, Part counted, LevelDraft draft, List<Selector> watched, Harvest harvest) {
        if (kind.equals("bool_gauge")) {
            Optional<Selector> gauge = selector(counted.path("metric"), counted.text("metric"), harvest);
            gauge.ifPresent(watched::add);
            gauge.map(Selector::toString).ifPresent(draft::probe);
            return gauge.isPresent();
        }
        Optional<Selector> total = metric(counted, "total", harvest);
        if (kind.equals("latencyNative")) {
            Optional<String> latency = counted.text("latency").filter(text -> text.matches(ServiceIndicator.THRESHOLD));
            return total.isPresent() && nativeLatency(counted, total.get(), latency, draft, harvest);
        }
        Optional<Selector> some = metric(counted, kind.equals("ratio") ? "errors" : "success", harvest);
        if (total.isEmpty() || some.isEmpty()) {
            return false;
        }
        watched.add(total.get());
        if (!some.get().metric().equals(total.get().metric()) || kind.equals("latency")) {
            watched.add(some.get());
        }
        if (kind.equals("ratio")) {
            draft.bad(some.get(), total.get());
        } else {
            draft.good(some.get(), total.get());
        }
        return true;
    }

    private static boolean nativeLatency(
            Part counted, Selector histogram, Optional<String> latency, LevelDraft draft, Harvest harvest) {
        if (latency.isEmpty() || histogram.metric().isEmpty()) {
            harvest.refused(
                    counted.path("latency"), "it needs a time such as 200ms, and a total with the name of a histogram");
            return false;
        }
        draft.nativeLatency(histogram, latency.get());
        return true;
    }

    private static Optional<Selector> metric(Part counted, String name, Harvest harvest) {
        return selector(
                counted.path(name + ".metric"), counted.part(name).flatMap(query -> query.text("metric")), harvest);
    }

    private static Optional<Selector> selector(String path, Optional<String> text, Harvest harvest) {
        return Query.read(path, text, harvest).flatMap(query -> {
            Optional<Selector> selector = Counter.of(query.tree());
            if (selector.isEmpty()) {
                harvest.refused(path, "it must be a selector, such as requests_total{job=\"api\"}");
            }
            return selector;
        });
    }
}
