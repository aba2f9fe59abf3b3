package dev.siaga.slo;

import static dev.siaga.slo.GivenSlo.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.siaga.rules.slo.Alarm;
import dev.siaga.rules.slo.Assessment;
import dev.siaga.rules.slo.Blindness;
import dev.siaga.rules.slo.Counts;
import dev.siaga.rules.slo.Evaluation;
import dev.siaga.rules.slo.Reading;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NeverBadTest {
    private static final String MEASURED = "every window of the tiers could be measured";

    @Test
    void bad_events_that_never_matched_anything_are_told() {
        var nothing = Reading.Evidence.nothing("sum(increase(bad[30d]))", NOW);
        var zero = new Reading.Evidence("sum(increase(bad[30d]))", "0.0", NOW);

        assertEquals(
                MEASURED
                        + "; no series has matched indicator.ratio.bad in the whole period: nothing has failed yet, or a name or label in it is wrong",
                evaluated(new Counts(0, 9000), nothing));
        assertEquals(MEASURED, evaluated(new Counts(0, 9000), zero));
        assertEquals(MEASURED, evaluated(new Counts(3, 9000), nothing));
        assertEquals(MEASURED, evaluated(new Counts(0, 0), nothing));
    }

    private static String evaluated(Counts period, Reading.Evidence bad) {
        var assessment = new Assessment(
                new Evaluation.Healthy(List.of()),
                new LinkedHashMap<>(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        var sight = new Sight(
                NOW,
                assessment,
                new Alarm.Quiet(),
                Blindness.none(),
                Map.of(),
                new Reading.Measured<>(period, NOW, List.of(bad)),
                List.of(),
                Optional.empty());
        return SloStatusFactory.of(GivenSlo.usual(), sight, Optional.empty())
                .conditions()
                .getFirst()
                .getMessage();
    }
}
