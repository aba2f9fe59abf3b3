package dev.siaga.cli.imports;

import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.ImportedLevels.Harvest;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sloth's {@code prometheus/v1}, as a file of its command or as the resource PrometheusServiceLevel, which writes the same in camel case. */
final class SlothReader {
    private static final String LABELS =
            "labels of rules have no counterpart: Siaga's metrics carry the names of the namespace and of the ServiceSLO";

    private static final String GAUGE =
            "it has no rate or increase, but Siaga reads these series as a counter: if they are a gauge, write indicator.queries";
    private static final String NO_WINDOW =
            "it must read raw series over [{{.window}}], because Siaga asks for windows of any length";

    private SlothReader() {}

    static void read(Part document, Harvest harvest, String prometheus) {
        Optional<Part> metadata = document.part("metadata");
        Optional<String> namespace = metadata.flatMap(m -> {
            m.text("name");
            PyrraReader.ignoreWhatKubectlWrote(m);
            return m.text("namespace");
        });
        Part spec = document.part("spec").orElse(document);
        String service = spec.text("service").orElse("");
        if (spec.has("labels")) {
            harvest.lost(spec.path("labels"), LABELS);
        }
        List<Part> levels = spec.parts("slos");
        if (service.isEmpty() || levels.isEmpty()) {
            harvest.refused(spec.path("slos"), "there is no service, or it has no slos");
        }
        levels.forEach(level -> read(level, service, namespace, harvest, prometheus));
    }

    private static void read(
            Part level, String service, Optional<String> namespace, Harvest harvest, String prometheus) {
        if (level.has("labels")) {
            harvest.lost(level.path("labels"), LABELS);
        }
        harvest.alerting(level, "alerting");
        reportDisabledAlerts(level, harvest);
        String name = level.text("name").orElse("");
        Optional<BigDecimal> objective = level.text("objective").flatMap(Numbers::percent);
        Optional<Part> indicator = level.part("sli");
        Optional<Part> events = indicator.flatMap(sli -> sli.part("events"));
        Optional<Part> raw = indicator.flatMap(sli -> sli.part("raw"));
        Optional<String> description = level.text("description");
        if (events.isEmpty() && raw.isEmpty() || objective.isEmpty()) {
            indicator.ifPresent(Part::skip);
            harvest.refused(
                    level.path("sli"),
                    objective.isEmpty()
                            ? "its objective is no percentage between 1 and 100"
                            : "Siaga runs no plugin: write its queries as sli.events");
            return;
        }
        var draft = new LevelDraft(service + "-" + name, service, objective.get(), prometheus);
        namespace.ifPresent(draft::in);
        description.ifPresent(draft::described);
        if (events.isPresent() ? events(events.get(), draft, harvest) : ratio(raw.get(), draft, harvest)) {
            harvest.level(draft);
        }
    }

    private static void reportDisabledAlerts(Part level, Harvest harvest) {
        Stream.of("page_alert", "pageAlert", "ticket_alert", "ticketAlert")
                .filter(alert -> level.isAt(true, "alerting", alert, "disable"))
                .forEach(alert -> harvest.disabled(level.path("alerting." + alert)));
    }

    private static boolean events(Part events, LevelDraft draft, Harvest harvest) {
        Optional<Query> errors =
                Query.read(events.path("error_query"), events.text("error_query", "errorQuery"), harvest);
        Optional<Query> all = Query.read(events.path("total_query"), events.text("total_query", "totalQuery"), harvest);
        return errors.isPresent() && all.isPresent() && events(errors.get(), all.get(), draft, harvest);
    }

    private static boolean events(Query errors, Query all, LevelDraft draft, Harvest harvest) {
        Optional<Selector> total = Counter.ofTotal(all.tree());
        Optional<Selector> bad = Counter.of(errors.tree());
        Optional<Selector> good = total.flatMap(whole -> Counter.takenFrom(whole, errors.tree()));
        if (total.isPresent() && (bad.isPresent() || good.isPresent())) {
            good.ifPresentOrElse(g -> draft.good(g, total.get()), () -> draft.bad(bad.get(), total.get()));
            Stream.of(errors, all)
                    .filter(query -> !Counter.rated(query.tree()))
                    .forEach(query -> harvest.lost(query.path(), GAUGE));
        } else if (errors.takesAnyWindow() && (all.takesAnyWindow() || isConstant(all))) {
            draft.queries(errors.text(), all.text(), errors.perSecond() && all.perSecond());
        } else {
            harvest.refused((errors.takesAnyWindow() ? all : errors).path(), NO_WINDOW);
            return false;
        }
        Query.reportGrouping(harvest, errors, all);
        return true;
    }

    private static boolean isConstant(Query query) {
        return query.tree().nodes().noneMatch(Selector.class::isInstance);
    }

    /** The comparison drops NaN, so that a ratio without traffic or without data counts as neither good nor bad. */
    private static boolean ratio(Part raw, LevelDraft draft, Harvest harvest) {
        String path = raw.path("error_ratio_query");
        Optional<Query> ratio = Query.read(path, raw.text("error_ratio_query", "errorRatioQuery"), harvest);
        if (ratio.isEmpty()) {
            return false;
        }
        if (!ratio.get().takesAnyWindow()) {
            harvest.refused(path, NO_WINDOW);
            return false;
        }
        String known = LevelDraft.enclosed(ratio.get().text()) + " > -Inf";
        draft.queries(known, "count(" + known + ")", true);
        harvest.lost(path, "a ratio doesn't contain the number of events, so each second counts as one event");
        Query.reportGrouping(harvest, ratio.get());
        return true;
    }
}
