package dev.siaga.citycluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.siaga.api.v1alpha1.CityClusterStatus;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes of a city's status may wait while many estates fail over. */
class LateStatusTest {
    private final CityClusterStatus before = status("role: Standby");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            role: Primary                           | true
            services: [{name: api, serving: None}]  | true
            services: [{name: api, route: bandung}] | false
            placement: {}                           | false
            """)
    void none_that_the_operator_reads_again(String now, boolean waits) {
        assertEquals(waits, CityClusterReconciler.mayWait(before, status(now)));
        assertEquals(waits, CityClusterReconciler.mayWait(status(now), before));
    }

    @Test
    void nor_the_first_one() {
        assertFalse(CityClusterReconciler.mayWait(null, before));
    }

    private static CityClusterStatus status(String yaml) {
        return Serialization.unmarshal(yaml, CityClusterStatus.class);
    }
}
