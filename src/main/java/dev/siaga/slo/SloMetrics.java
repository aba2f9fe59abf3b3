package dev.siaga.slo;

import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.operator.DurationText;
import dev.siaga.rules.slo.Alarm;
import dev.siaga.rules.slo.BurnRate;
import dev.siaga.rules.slo.ErrorBudget;
import dev.siaga.rules.slo.Evaluation;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the leading replica knows of each ServiceSLO. Labels are bounded by the number of ServiceSLOs and the windows of their tiers. What
 * isn't known is NaN. Every city has the same figures of a level whose scope is global: they are one budget, and not to be added up.
 */
@Singleton
class SloMetrics {
    private record Series(String scope, String name, String window, String description) {}

    private record Cell(Meter.Id meter, double[] value) {}

    private final MeterRegistry registry;
    private final Map<ResourceID, Map<Series, Cell>> cells = new ConcurrentHashMap<>();

    SloMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    void update(ServiceSLO slo, Sight sight) {
        show(ResourceID.fromResource(slo), figures(scope(slo), sight));
    }

    /** Its manifest can't be worked with, so nothing is measured. An alarm goes on standing. */
    void unusable(ServiceSLO slo) {
        show(ResourceID.fromResource(slo), standing(scope(slo), false, true, AlarmStatus.read(slo.getStatus())));
    }

    void forget(ResourceID slo) {
        Optional.ofNullable(cells.remove(slo))
                .ifPresent(its -> its.values().forEach(cell -> registry.remove(cell.meter())));
    }

    /** Other series go, such as that of a window which the manifest no longer has: they would keep their last value. */
    private void show(ResourceID slo, Map<Series, Double> figures) {
        Map<Series, Cell> its = cells.computeIfAbsent(slo, _ -> new ConcurrentHashMap<>());
        its.keySet().stream()
                .filter(series -> !figures.containsKey(series))
                .forEach(series -> registry.remove(its.remove(series).meter()));
        figures.forEach((series, value) ->
                its.computeIfAbsent(series, _ -> register(slo, series)).value()[0] = value);
    }

    private static String scope(ServiceSLO slo) {
        return SloMapping.global(slo) ? "global" : "city";
    }

    private static Map<Series, Double> standing(String scope, boolean evaluated, boolean blind, Alarm alarm) {
        return Map.of(
                new Series(scope, "siaga.slo.evaluated", "", "1 when everything needed could be measured"),
                evaluated ? 1.0 : 0.0,
                new Series(
                        scope,
                        "siaga.slo.blind",
                        "",
                        "1 while Prometheus doesn't answer, the query is wrong or nothing is there to measure; a service at rest is seen"),
                blind ? 1.0 : 0.0,
                new Series(
                        scope,
                        "siaga.slo.severity",
                        "",
                        "0 when nothing fires, else 1 (SEV1) to 4 (SEV4), 5 for a report"),
                severity(alarm));
    }

    private static Map<Series, Double> figures(String scope, Sight sight) {
        boolean known = sight.assessment().evaluation() instanceof Evaluation.Healthy
                || sight.assessment().evaluation() instanceof Evaluation.Burning;
        Map<Series, Double> figures = new HashMap<>(standing(scope, known, blind(sight), sight.alarm()));
        sight.canary()
                .ifPresent(seen -> figures.put(
                        new Series(
                                scope,
                                "siaga.slo.canary.healthy",
                                "",
                                "1 while the canary fails no more often than the others, 0 when it was shown to; not a number while too little is known"),
                        CanaryCondition.healthy(seen)));
        figures.put(
                new Series(
                        scope,
                        "siaga.slo.budget.remaining.ratio",
                        "",
                        "The share of the error budget that is left; negative is overdrawn"),
                sight.assessment().budget().map(ErrorBudget::remaining).orElse(Double.NaN));
        sight.windows().keySet().forEach(window -> {
            BurnRate burn = sight.assessment().burns().get(window);
            figures.put(
                    new Series(
                            scope,
                            "siaga.slo.burn.rate",
                            DurationText.of(window),
                            "How many times faster than allowed the budget burns"),
                    burn == null ? Double.NaN : burn.rate());
        });
        return figures;
    }

    private Cell register(ResourceID slo, Series series) {
        double[] value = {Double.NaN};
        Tags tags = Tags.of("namespace", slo.getNamespace().orElse(""), "slo", slo.getName(), "scope", series.scope());
        Gauge gauge = Gauge.builder(series.name(), () -> value[0])
                .description(series.description())
                .tags(series.window().isEmpty() ? tags : tags.and("window", series.window()))
                .strongReference(true)
                .register(registry);
        return new Cell(gauge.getId(), value);
    }

    private static boolean blind(Sight sight) {
        return sight.blindness().spells().stream()
                .anyMatch(spell -> spell.overSince().isEmpty());
    }

    private static double severity(Alarm alarm) {
        return switch (alarm) {
            case Alarm.Quiet _ -> 0;
            case Alarm.Firing firing -> firing.severity().ordinal() + 1;
        };
    }
}
