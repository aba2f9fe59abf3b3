package dev.siaga.slo;

import static dev.siaga.slo.GivenSlo.NOW;
import static dev.siaga.slo.GivenSlo.firing;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.api.v1alpha1.ServiceSLO;
import dev.siaga.rules.slo.Alarm;
import dev.siaga.rules.slo.Assessment;
import dev.siaga.rules.slo.Blindness;
import dev.siaga.rules.slo.BurnRate;
import dev.siaga.rules.slo.ErrorBudget;
import dev.siaga.rules.slo.Evaluation;
import dev.siaga.rules.slo.Reading;
import dev.siaga.rules.slo.Urgency;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SloMetricsTest {
    private static final ServiceSLO API = GivenSlo.usual();
    private static final Duration HOUR = Duration.ofHours(1);

    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final SloMetrics metrics = new SloMetrics(registry);

    @Test
    void what_is_known_is_shown_and_followed() {
        metrics.update(API, sight(new Evaluation.Healthy(List.of()), firing(Urgency.SEV2), Optional.of(14.4)));
        assertEquals(14.4, value("siaga.slo.burn.rate"));
        assertEquals(0.5, value("siaga.slo.budget.remaining.ratio"));
        assertEquals(1, value("siaga.slo.evaluated"));
        assertEquals(2, value("siaga.slo.severity"));
        assertEquals("1h", registry.get("siaga.slo.burn.rate").gauge().getId().getTag("window"));

        assertEquals("city", registry.get("siaga.slo.severity").gauge().getId().getTag("scope"));

        var lost = new Evaluation.Unknown(Evaluation.Cause.NO_DATA, "nothing");
        metrics.update(API, sight(lost, new Alarm.Quiet(), Optional.empty()));
        assertEquals(Double.NaN, value("siaga.slo.burn.rate"));
        assertEquals(0, value("siaga.slo.evaluated"));
        assertEquals(0, value("siaga.slo.severity"));
    }

    @Test
    void blindness_shows_by_itself_and_rest_is_none() {
        Blindness failing =
                Blindness.none().next(new Evaluation.Unknown(Evaluation.Cause.QUERY_FAILED, "timeout"), NOW, HOUR);
        var resting = new Evaluation.Unknown(Evaluation.Cause.NO_TRAFFIC, "no traffic");

        metrics.update(API, sight(resting, new Alarm.Quiet(), Optional.empty(), failing));
        assertEquals(1, value("siaga.slo.blind"));

        Blindness over = failing.next(resting, NOW.plusSeconds(30), HOUR);
        metrics.update(API, sight(resting, new Alarm.Quiet(), Optional.empty(), over));
        assertEquals(0, value("siaga.slo.blind"));
        assertEquals(0, value("siaga.slo.evaluated"));
    }

    @Test
    void a_service_level_that_is_gone_leaves_no_series() {
        ServiceSLO kept = GivenSlo.usual();
        kept.getMetadata().setName("web");
        metrics.update(API, sight(new Evaluation.Healthy(List.of()), new Alarm.Quiet(), Optional.of(1.0)));
        metrics.update(kept, sight(new Evaluation.Healthy(List.of()), new Alarm.Quiet(), Optional.of(1.0)));

        metrics.forget(ResourceID.fromResource(API));

        assertEquals(
                List.of("web"),
                registry.getMeters().stream()
                        .map(meter -> meter.getId().getTag("slo"))
                        .distinct()
                        .toList());
    }

    @Test
    void what_a_changed_manifest_no_longer_has_leaves_no_series() {
        Sight burning = sight(new Evaluation.Healthy(List.of()), firing(Urgency.SEV2), Optional.of(14.4));
        metrics.update(API, burning);

        metrics.update(
                API,
                new Sight(
                        NOW,
                        burning.assessment(),
                        burning.alarm(),
                        Blindness.none(),
                        Map.of(),
                        GivenSlo.NO_PERIOD,
                        List.of(),
                        Optional.empty()));

        assertEquals(List.of(), List.copyOf(registry.find("siaga.slo.burn.rate").gauges()));
        assertEquals(2, value("siaga.slo.severity"));
    }

    @Test
    void a_manifest_that_cannot_be_worked_with_is_blind_and_keeps_only_its_alarm() {
        Sight burning = sight(new Evaluation.Healthy(List.of()), firing(Urgency.SEV2), Optional.of(14.4));
        metrics.update(API, burning);

        metrics.unusable(GivenSlo.with(SloStatusFactory.of(API, burning, Optional.empty())));

        assertEquals(0, value("siaga.slo.evaluated"));
        assertEquals(1, value("siaga.slo.blind"));
        assertEquals(2, value("siaga.slo.severity"));
        assertEquals(3, registry.getMeters().size());
    }

    private double value(String name) {
        return registry.get(name).gauge().value();
    }

    private static Sight sight(Evaluation evaluation, Alarm alarm, Optional<Double> burn) {
        return sight(evaluation, alarm, burn, Blindness.none());
    }

    private static Sight sight(Evaluation evaluation, Alarm alarm, Optional<Double> burn, Blindness blindness) {
        var burns = new LinkedHashMap<Duration, BurnRate>();
        burn.ifPresent(rate -> burns.put(HOUR, new BurnRate(rate)));
        var assessment = new Assessment(
                evaluation,
                burns,
                Optional.of(new ErrorBudget(0.5, Duration.ofMinutes(43))),
                Optional.empty(),
                Optional.empty());
        return new Sight(
                NOW,
                assessment,
                alarm,
                blindness,
                Map.of(HOUR, new Reading.Missing<>("", List.of())),
                GivenSlo.NO_PERIOD,
                List.of(),
                Optional.empty());
    }
}
