package dev.siaga.cli.imports;

import dev.siaga.cli.imports.ImportedLevels.Harvest;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.slo.Objective;
import dev.siaga.rules.slo.Threshold;
import dev.siaga.rules.slo.Tier;
import dev.siaga.rules.slo.Urgency;
import dev.siaga.rules.slo.Window;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** An alert of the source on a burn rate. It becomes a tier. */
record Alert(String name, Urgency severity, double burnRate, Duration longWindow, Duration shortWindow) {
    static final Urgency PAGE = Urgency.SEV2;
    static final Urgency TICKET = Urgency.SEV4;

    /** No source waits for a number of bad events, and a tier can't wait for fewer. */
    private static final int BAD_EVENTS = 1;

    /** The sources allow any word as a severity. One that Siaga doesn't know gets the usual severity, and a line. */
    static Urgency severity(String word, Urgency usual, String path, Harvest harvest) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "sev1", "sev2", "sev3", "sev4" -> Urgency.valueOf(word.toUpperCase(Locale.ROOT));
            case "page", "critical" -> PAGE;
            case "ticket", "warning", "info" -> TICKET;
            default -> {
                harvest.lost(path, "Siaga doesn't know the severity '%s': %s is taken".formatted(word, usual));
                yield usual;
            }
        };
    }

    /** It is still shown, but opens no incident. */
    Alert silenced() {
        return new Alert(name, Urgency.REPORT, burnRate, longWindow, shortWindow);
    }

    Optional<String> impossible(BigDecimal percent, Duration period) {
        return new Tier(
                        name,
                        severity,
                        new Threshold.Burn(burnRate),
                        longWindow,
                        shortWindow,
                        BAD_EVENTS,
                        severity.usual())
                .impossible(new Objective(percent), new Window.Rolling(period));
    }

    Map<String, Object> tier() {
        Map<String, Object> tier = new LinkedHashMap<>();
        tier.put("name", name);
        tier.put("severity", severity == Urgency.REPORT ? "Report" : severity.name());
        tier.put("burnRate", Numbers.written(burnRate));
        tier.put("longWindow", DurationText.of(longWindow));
        tier.put("shortWindow", DurationText.of(shortWindow));
        tier.put("minimumBadEvents", BAD_EVENTS);
        return tier;
    }
}
