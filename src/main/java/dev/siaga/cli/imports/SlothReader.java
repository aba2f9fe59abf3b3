package dev.siaga.cli.imports;

import dev.siaga.cli.imports.Expression.Selector;
import dev.siaga.cli.imports.ImportedLevels.Harvest;
import dev.siaga.rules.slo.Objective;
import java.math.BigDecimal;
import java.time.Duration;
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

    private static final String FIXED_WINDOW =
            "its range isn't {{.window}}, but Siaga counts these series over each window of its tiers";
    private static final String FRACTIONS =
            "a tier needs a result of at least 1 (minimumBadEvents): if this query gives less for a failure, multiply both queries by 1000";
    private static final String DEFAULTS =
            "its period and its alert windows are flags of its command: the defaults for 30 days are taken; a page is a SEV2, and a ticket a SEV4";

    /** Sloth's default alerts for 30 days. */
    private static final List<Alert> PAGES = List.of(
            new Alert("page-quick", Alert.PAGE, 14.4, Duration.ofHours(1), Duration.ofMinutes(5)),
            new Alert("page-slow", Alert.PAGE, 6, Duration.ofHours(6), Duration.ofMinutes(30)));

    private static final List<Alert> TICKETS = List.of(
            new Alert("ticket-quick", Alert.TICKET, 3, Duration.ofDays(1), Duration.ofHours(2)),
            new Alert("ticket-slow", Alert.TICKET, 1, Duration.ofDays(3), Duration.ofHours(6)));

    private SlothReader() {}

    /** @return false if the document is skipped */
    static boolean read(Part document, Harvest harvest, String prometheus) {
        if (document.at("kind").filter("AlertWindows"::equals).isPresent()) {
            harvest.skipped(document, "if Sloth runs with these windows, write them into the tiers");
            return false;
        }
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
        return true;
    }

    private static void read(
            Part level, String service, Optional<String> namespace, Harvest harvest, String prometheus) {
        if (level.has("labels")) {
            harvest.lost(level.path("labels"), LABELS);
        }
        harvest.alerting(level, "alerting");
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
            harvest.lost("Sloth", DEFAULTS);
            harvest.level(draft.alerting(Stream.concat(
                            alerts(PAGES, level, "page_alert", "pageAlert"),
                            alerts(TICKETS, level, "ticket_alert", "ticketAlert"))
                    .toList()));
        }
    }

    private static Stream<Alert> alerts(List<Alert> usual, Part level, String... names) {
        boolean disabled = Stream.of(names).anyMatch(name -> level.isAt(true, "alerting", name, "disable"));
        return usual.stream().map(alert -> disabled ? alert.silenced() : alert);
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
        boolean anyWindow = errors.takesAnyWindow() && (all.takesAnyWindow() || isConstant(all));
        // An indicator of good events takes series that have been missing for a day as a mistake, and doesn't page.
        boolean byCounters =
                bad.isPresent() || good.isPresent() && !(anyWindow && Counter.takesMissingAsZero(errors.tree()));
        if (total.isPresent() && byCounters) {
            good.ifPresentOrElse(g -> draft.good(g, total.get()), () -> draft.bad(bad.get(), total.get()));
            Stream.of(errors, all)
                    .filter(query -> !query.takesAnyWindow())
                    .forEach(query -> harvest.lost(query.path(), Counter.rated(query.tree()) ? FIXED_WINDOW : GAUGE));
            Query.reportInstantRate(harvest, errors, all);
        } else if (anyWindow) {
            boolean perSecond = errors.perSecond() && all.perSecond();
            draft.queries(errors.text(), all.text(), perSecond);
            if (!perSecond && errors.mayGiveFractions()) {
                harvest.lost(errors.path(), FRACTIONS);
            }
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
        // With a very high objective, less than one bad second must already page.
        Alert quickest = PAGES.getFirst();
        boolean bySecond = quickest.burnRate()
                        * new Objective(draft.objective()).budget()
                        * quickest.longWindow().toSeconds()
                >= 1;
        String events = bySecond ? "%s" : "1000 * (%s)";
        draft.queries(events.formatted(known), events.formatted("count(" + known + ")"), true);
        harvest.lost(
                path,
                "a ratio doesn't contain the number of events, so each %s counts as one event"
                        .formatted(bySecond ? "second" : "millisecond"));
        Query.reportGrouping(harvest, ratio.get());
        return true;
    }
}
