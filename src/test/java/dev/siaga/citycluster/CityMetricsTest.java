package dev.siaga.citycluster;

import static dev.siaga.estate.GivenEstate.BANDUNG;
import static dev.siaga.estate.GivenEstate.JAKARTA;
import static dev.siaga.estate.GivenEstate.KEY;
import static dev.siaga.estate.GivenEstate.beacon;
import static dev.siaga.estate.GivenEstate.city;
import static dev.siaga.estate.GivenEstate.epoch;
import static dev.siaga.estate.GivenEstate.heard;
import static dev.siaga.estate.GivenEstate.holder;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.siaga.api.v1alpha1.CityCluster;
import dev.siaga.estate.EstateState;
import dev.siaga.placement.CityPlacement;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CityMetricsTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final CityMetrics metrics = new CityMetrics(registry);

    @Test
    void whatIsKnownIsShownAndWhatIsNotIsNoZero() {
        update(",\"traffic\":{\"services\":{},\"requestsPerSecond\":1200.0}}");
        assertEquals(1200, value("siaga.city.requests.per.second"));
        assertEquals(Double.NaN, value("siaga.city.capacity.requests.per.second"));
        assertEquals(0, value("siaga.replication.lag.seconds"));
        assertEquals(Double.NaN, value("siaga.wal.bytes.per.second"));

        update("}");
        assertEquals(Double.NaN, value("siaga.city.requests.per.second"));
    }

    @Test
    void aCityThatNoPolicyListsIsForgotten() {
        update("}");

        metrics.forget(KEY.namespace(), BANDUNG);

        assertNull(registry.find("siaga.city.requests.per.second").gauge());
    }

    private void update(String end) {
        String beacon = beacon(BANDUNG, "STANDBY", 100);
        EstateState estate = heard(Map.of(
                "holder",
                holder(JAKARTA, 1),
                "epoch",
                epoch(JAKARTA, 1),
                "cities/bandung",
                beacon.substring(0, beacon.length() - 1) + end));
        CityCluster bandung = city(BANDUNG);
        metrics.update(
                bandung,
                estate,
                CityStatusFactory.of(
                        bandung,
                        BANDUNG,
                        estate,
                        CityPlacement.Report.NONE,
                        new ServiceStatuses(List.of()),
                        Instant.EPOCH));
    }

    private double value(String name) {
        return registry.get(name).tag("city", "bandung").gauge().value();
    }
}
