package dev.siaga.lab.estate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class BenchFiguresTest {
    @Test
    void an_odd_number_of_trials_has_its_median_in_the_middle() {
        var figures = powerCut(17, 30, 16);

        assertEquals(16, figures.min());
        assertEquals(17, figures.median());
        assertEquals(30, figures.max());
    }

    @Test
    void an_even_number_of_trials_has_its_median_between_the_two_in_the_middle() {
        assertEquals(17.5, powerCut(30, 18, 17, 16).median());
    }

    @Test
    void a_fault_is_timed_to_the_first_write_and_a_planned_move_by_its_longest_outage() {
        var trial = trial(3, 4, 0, 0);

        assertEquals(3, new BenchFigures(BenchScenario.CUT_OFF, List.of(trial)).median());
        assertEquals(4, new BenchFigures(BenchScenario.SWITCHOVER, List.of(trial)).median());
    }

    @Test
    void a_power_cut_must_be_a_fifth_shorter_in_the_median_and_never_over_half_a_minute() {
        assertTrue(new BenchReport(BenchScenario.POWER_CUT, powerCut(16, 16, 29), powerCut(6), powerCut(20))
                .verdict()
                .met());
        assertFalse(new BenchReport(BenchScenario.POWER_CUT, powerCut(17, 17, 15), powerCut(6), powerCut(20))
                .verdict()
                .met());
        assertFalse(new BenchReport(BenchScenario.POWER_CUT, powerCut(16, 16, 31), powerCut(6), powerCut(20))
                .verdict()
                .met());
    }

    @ParameterizedTest
    @EnumSource(names = {"POWER_CUT", "DATABASE_DEATH", "CUT_OFF"})
    void every_failover_must_be_a_fifth_shorter_also_for_the_last_client(BenchScenario fault) {
        assertTrue(besideFifteenSeconds(fault, trial(12, 12, 0, 0)).met());
        assertFalse(besideFifteenSeconds(fault, trial(13, 12, 0, 0)).met());
        assertFalse(besideFifteenSeconds(fault, trial(12, 13, 0, 0)).met());
    }

    @Test
    void a_switchover_loses_no_row_lasts_two_seconds_and_never_half_as_long_again_as_patronis() {
        var quick = trial(9, 2, 0, 0);

        assertTrue(switchover(quick, quick, trial(2, 3, 0, 0)).met());
        assertFalse(switchover(trial(2, 2, 1, 0)).met());
        assertFalse(switchover(trial(2, 3, 0, 0)).met());
        assertFalse(switchover(quick, quick, trial(2, 4, 0, 0)).met());
    }

    @Test
    void no_switchover_lasts_over_five_seconds_however_slow_patronis_is() {
        var quick = trial(2, 2, 0, 0);

        assertTrue(switchoverBeside(10, quick, quick, trial(2, 5, 0, 0)).met());
        assertFalse(switchoverBeside(10, quick, quick, trial(2, 6, 0, 0)).met());
    }

    @Test
    void where_commits_wait_for_other_cities_writes_are_back_within_six_seconds_and_no_row_is_lost() {
        var siaga = powerCut(16);

        assertTrue(new BenchReport(BenchScenario.POWER_CUT, siaga, powerCut(7, 6, 5), powerCut(20))
                .verdict()
                .met());
        assertFalse(new BenchReport(BenchScenario.POWER_CUT, siaga, powerCut(7, 7, 5), powerCut(30))
                .verdict()
                .met());
        var lossy = new BenchFigures(BenchScenario.POWER_CUT, List.of(trial(5, 5, 1, 0)));
        assertFalse(new BenchReport(BenchScenario.POWER_CUT, siaga, lossy, powerCut(20))
                .verdict()
                .met());
    }

    @Test
    void under_load_the_time_until_the_throughput_is_back_is_compared() {
        var cut = BenchScenario.POWER_CUT;
        assertTrue(new BenchReport(cut, powerCut(7), powerCut(3), powerCut(20))
                .underLoad(100)
                .met());
        assertFalse(new BenchReport(cut, powerCut(8), powerCut(3), powerCut(20))
                .underLoad(100)
                .met());
        assertFalse(new BenchReport(cut, powerCut(7), powerCut(4), powerCut(20))
                .underLoad(100)
                .met());
    }

    @Test
    void two_writers_at_once_fail_whatever_else_is_met() {
        assertFalse(switchover(trial(2, 2, 0, 1)).met());
    }

    @Test
    void only_a_broken_invariant_fails_the_benchmark() {
        assertTrue(switchover(trial(9, 9, 0, 0)).sound());
        assertFalse(switchover(trial(2, 2, 0, 1)).sound());
        assertFalse(switchover(trial(2, 2, 1, 0)).sound());
    }

    private static Verdict besideFifteenSeconds(BenchScenario fault, BenchTrial siaga) {
        return new BenchReport(
                        fault,
                        new BenchFigures(fault, List.of(siaga)),
                        new BenchFigures(fault, List.of(trial(4, 4, 0, 0))),
                        new BenchFigures(fault, List.of(trial(15, 15, 0, 0))))
                .verdict();
    }

    private static Verdict switchover(BenchTrial... siaga) {
        return switchoverBeside(2, siaga);
    }

    private static Verdict switchoverBeside(int seconds, BenchTrial... siaga) {
        var stretched = new BenchFigures(BenchScenario.SWITCHOVER, List.of(trial(seconds, seconds, 0, 0)));
        return new BenchReport(
                        BenchScenario.SWITCHOVER,
                        new BenchFigures(BenchScenario.SWITCHOVER, List.of(siaga)),
                        stretched,
                        stretched)
                .verdict();
    }

    private static BenchFigures powerCut(int... seconds) {
        return new BenchFigures(
                BenchScenario.POWER_CUT,
                IntStream.of(seconds).mapToObj(time -> trial(time, time, 0, 0)).toList());
    }

    private static BenchTrial trial(int firstWrite, int outage, long lost, long dual) {
        return new BenchTrial(
                Duration.ofSeconds(firstWrite),
                Duration.ofSeconds(outage),
                Duration.ofSeconds(outage),
                lost,
                dual,
                200,
                0,
                Duration.ZERO);
    }
}
