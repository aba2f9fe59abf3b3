package dev.siaga.cli.imports;

import dev.siaga.cli.imports.ImportedLevels.Harvest;
import dev.siaga.rules.slo.Objective;
import dev.siaga.rules.slo.Urgency;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

/** When Pyrra alerts. Its windows are made for a period of four weeks, and grow and shrink with the period. */
final class PyrraAlerts {
    private static final Duration FOUR_WEEKS = Duration.ofDays(28);
    private static final int FAST_WAIT_MINUTES = 2;

    /** @param field of {@code alerting.severities} */
    private record Burn(String name, String field, Urgency severity, int rate, int longMinutes, int shortMinutes) {}

    private static final List<Burn> BURNS = List.of(
            new Burn("fast", "fastBurn", Alert.PAGE, 14, 60, 5),
            new Burn("medium", "mediumBurn", Alert.PAGE, 7, 360, 30),
            new Burn("slow", "slowBurn", Alert.TICKET, 2, 1440, 120),
            new Burn("long-term", "longTermBurn", Alert.TICKET, 1, 5760, 360));

    private final Part spec;
    private final Duration period;
    private final Harvest harvest;

    PyrraAlerts(Part spec, Duration period, Harvest harvest) {
        this.spec = spec;
        this.period = period;
        this.harvest = harvest;
    }

    List<Alert> alerts() {
        boolean disabled = spec.isAt(true, "alerting", "disabled") || spec.isAt(false, "alerting", "burnrates");
        if (!disabled) {
            harvest.lost(
                    "Pyrra",
                    "its alerts wait before they fire, and tiers don't: they fire earlier, and also for a shorter burn");
        }
        return BURNS.stream()
                .map(burn -> alert(burn, disabled ? Urgency.REPORT : severity(burn.field(), burn.severity())))
                .toList();
    }

    private Alert alert(Burn burn, Urgency severity) {
        long shortMinutes = scaled(burn.shortMinutes());
        if (shortMinutes == 0) {
            harvest.lost(
                    spec.path("window"),
                    "with this period, Pyrra's shortest windows round to zero: the tiers take at least 1m and 2m");
        }
        return new Alert(
                burn.name(),
                severity,
                burn.rate(),
                Duration.ofMinutes(Math.max(2, scaled(burn.longMinutes()))),
                Duration.ofMinutes(Math.max(1, shortMinutes)));
    }

    /** {@code alerting.disabled} doesn't switch this alert off. */
    boolean alertsWhenAbsent() {
        return !spec.isAt(false, "alerting", "absent");
    }

    Urgency absentSeverity() {
        return severity("absent", Alert.PAGE);
    }

    /** The time after which the fast alert would fire if all events were bad. */
    Duration absentAfter(BigDecimal percent) {
        Burn fast = BURNS.getFirst();
        double minutes = fast.rate() * new Objective(percent).budget() * scaled(fast.longMinutes());
        return Duration.ofMinutes(Math.max(1, Math.round(minutes + scaled(FAST_WAIT_MINUTES))));
    }

    private Urgency severity(String field, Urgency usual) {
        return spec.at("alerting", "severities", field)
                .map(word -> Alert.severity(word, usual, spec.path("alerting.severities." + field), harvest))
                .orElse(usual);
    }

    private long scaled(int minutes) {
        return Math.round((double) minutes * period.toSeconds() / FOUR_WEEKS.toSeconds());
    }
}
