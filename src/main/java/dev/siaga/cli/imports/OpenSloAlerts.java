package dev.siaga.cli.imports;

import dev.siaga.cli.imports.ImportedLevels.Harvest;
import dev.siaga.rules.slo.Urgency;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The alert policies of one OpenSLO. A policy and a condition stand in place, or are documents of the same file. */
final class OpenSloAlerts {
    private static final int MOST_TIERS = 8;
    private static final Duration SHORTEST = Duration.ofSeconds(30);

    private final List<Alert> alerts = new ArrayList<>();
    private final List<Urgency> withoutData = new ArrayList<>();
    private final BiFunction<String, String, Optional<Part>> documents;
    private final Harvest harvest;

    /** @param documents finds a document by its kind and its name */
    OpenSloAlerts(Part spec, BiFunction<String, String, Optional<Part>> documents, Harvest harvest) {
        this.documents = documents;
        this.harvest = harvest;
        harvest.alerting(spec, "alertPolicies");
        for (Part policy : spec.parts("alertPolicies")) {
            resolved(policy, "alertPolicyRef", "AlertPolicy").ifPresent(this::policy);
            policy.skip();
        }
        if (alerts.isEmpty()) {
            harvest.lost(
                    spec.path("alertPolicies"),
                    "no alert is imported, so Siaga's usual tiers open incidents, from 10 bad events on (minimumBadEvents)");
        }
    }

    List<Alert> alerts() {
        return alerts.stream().sorted(Comparator.comparing(Alert::severity)).toList();
    }

    /** The severity of the alert for missing data, if a policy asks for one. */
    Optional<Urgency> withoutData() {
        return withoutData.stream().min(Comparator.naturalOrder());
    }

    /** The spec of what stands in place, or of the document that it names. */
    private Optional<Part> resolved(Part item, String reference, String kind) {
        Optional<Part> spec = item.part("spec")
                .or(() -> item.text(reference)
                        .flatMap(name -> documents.apply(kind, name))
                        .flatMap(document -> document.part("spec")));
        if (spec.isEmpty()) {
            harvest.lost(item.path(reference), "this %s isn't in the file, so its alert is lost".formatted(kind));
        }
        return spec;
    }

    private void policy(Part policy) {
        for (Part condition : policy.parts("conditions")) {
            resolved(condition, "conditionRef", "AlertCondition").ifPresent(spec -> {
                Urgency severity =
                        Alert.severity(spec.text("severity").orElse(""), Alert.PAGE, spec.path("severity"), harvest);
                condition(spec, policy.isAt(false, "alertWhenBreaching") ? Urgency.REPORT : severity);
                if (policy.isAt(true, "alertWhenNoData")) {
                    withoutData.add(severity);
                }
            });
        }
    }

    private void condition(Part spec, Urgency severity) {
        String path = spec.path("condition");
        Optional<BigDecimal> rate = spec.at("condition", "threshold").flatMap(Numbers::positive);
        Optional<Duration> window = spec.at("condition", "lookbackWindow")
                .flatMap(Windows::duration)
                .filter(length -> length.compareTo(SHORTEST) >= 0);
        boolean above = spec.at("condition", "kind").orElse("burnrate").equalsIgnoreCase("burnrate")
                && spec.at("condition", "op").orElse("gt").startsWith("gt");
        if (!above || rate.isEmpty() || window.isEmpty()) {
            harvest.lost(path, "this alert is lost: a tier needs a burnrate above a threshold, over 30s to 1y");
            return;
        }
        if (alerts.size() == MOST_TIERS) {
            harvest.lost(path, "this alert is lost: a ServiceSLO has at most %d tiers".formatted(MOST_TIERS));
            return;
        }
        if (spec.at("condition", "alertAfter")
                .flatMap(Windows::duration)
                .filter(Duration::isPositive)
                .isPresent()) {
            harvest.lost(path + ".alertAfter", "a tier doesn't wait, so it fires earlier, and also for a shorter burn");
        }
        // OpenSLO has one window, and a tier has two. With nearly the same length, the second one holds no alert back.
        alerts.add(new Alert(
                "alert-" + (alerts.size() + 1),
                severity,
                rate.get().doubleValue(),
                window.get(),
                window.get().minusSeconds(1)));
    }
}
