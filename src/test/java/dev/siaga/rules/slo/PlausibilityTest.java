package dev.siaga.rules.slo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlausibilityTest {
    @ParameterizedTest
    @CsvSource({"-17997, 5999, 5", "-50000, 1000000, 43200", "0, -5, 5", "500, 0, 5", "-500, 0, 5"})
    void impossible_figures_are_no_measurement(double bad, double total, int minutes) {
        assertInstanceOf(Reading.Senseless.class, reading(bad, total, minutes));
    }

    @ParameterizedTest
    @CsvSource({"-300, 5999, 0", "-3, 2, 0", "2, 0, 0", "60, 5999, 60", "9000, 5999, 9000"})
    void a_small_excess_and_a_total_failure_are_measured(double bad, double total, double counted) {
        assertEquals(
                new Reading.Measured<>(new Counts(counted, total), Instant.EPOCH, List.of()), reading(bad, total, 5));
    }

    private static Reading<Counts> reading(double bad, double total, int minutes) {
        return Plausibility.reading(bad, total, Duration.ofMinutes(minutes), Instant.EPOCH, List.of());
    }
}
