package dev.siaga.lab.estate;

import static dev.siaga.lab.estate.Verdict.hundredths;

import java.util.stream.LongStream;

/**
 * One scenario's figures of the estates beside each other, judged by the aims of the benchmark.
 *
 * @param synchronous Siaga's estate, where commits wait for other cities
 */
record BenchReport(BenchScenario scenario, BenchFigures siaga, BenchFigures synchronous, BenchFigures stretched) {
    private static final double RATIO = 0.8;
    private static final double POWER_CUT_SECONDS = 30;
    private static final double DATABASE_DEATH_SECONDS = 15;
    private static final double SWITCHOVER_SECONDS = 5;
    private static final double SWITCHOVER_MEDIAN_SECONDS = 2;
    private static final double WORST_SWITCHOVER_RATIO = 1.5;
    private static final double SYNCHRONOUS_SECONDS = 6;
    private static final double SYNCHRONOUS_RATIO = 0.3;

    /** The figures, and whether every aim was met. */
    Verdict verdict() {
        var verdict = new Verdict(scenario.title());
        verdict.tell(
                "what is timed", "figure", scenario == BenchScenario.SWITCHOVER ? "longest_outage" : "first_write");
        times(verdict);
        comparison(verdict);
        synchronous(verdict);
        verdict.tell("Siaga: longest outage of a client, s", "siaga_outage_max_s", siaga.longestOutage())
                .tell("stretched: longest outage of a client, s", "stretched_outage_max_s", stretched.longestOutage());
        rejoins(verdict);
        losses(verdict);
        writers(verdict);
        return verdict.tell("rounds", "runs", siaga.trials().size());
    }

    /** The same for a run with pgbench, whose aims are about the clients' throughput. */
    Verdict underLoad(int rate) {
        var verdict = new Verdict(scenario.title() + "-pgbench").tell("pgbench: transactions a second", "rate", rate);
        tellTimes(verdict, "siaga", siaga);
        tellTimes(verdict, "synchronous", synchronous);
        tellTimes(verdict, "stretched", stretched);
        compareThroughput(verdict, "siaga", siaga, 0.35);
        compareThroughput(verdict, "synchronous", synchronous, 0.15);
        rejoins(verdict);
        losses(verdict);
        writers(verdict);
        return verdict.tell("rounds", "runs", siaga.trials().size());
    }

    private static void tellTimes(Verdict verdict, String name, BenchFigures figures) {
        var back = figures.throughputBack();
        verdict.tell(name + ": no writes, median, s", name + "_median_s", figures.median())
                .tell(name + ": until 90 % throughput, median, s", name + "_throughput_s", back.median())
                .tell(name + ": the same at most, s", name + "_throughput_max_s", back.max())
                .tell(name + ": errors of clients", name + "_errors", figures.clientErrors());
    }

    private void rejoins(Verdict verdict) {
        var what = ": until the old primary streams again, median, s";
        verdict.tell("siaga" + what, "siaga_rejoin_s", siaga.medianRejoin())
                .tell("synchronous" + what, "synchronous_rejoin_s", synchronous.medianRejoin())
                .tell("stretched" + what, "stretched_rejoin_s", stretched.medianRejoin());
    }

    private void compareThroughput(Verdict verdict, String name, BenchFigures figures, double aimOfPowerCut) {
        var ratio =
                figures.throughputBack().median() / stretched.throughputBack().median();
        var what = name + " / stretched, until 90 % throughput";
        switch (scenario) {
            case POWER_CUT -> aim(verdict, what, name + "_ratio", ratio, aimOfPowerCut);
            case DATABASE_DEATH -> aim(verdict, what, name + "_ratio", ratio, 0.35);
            case SWITCHOVER -> aim(verdict, what, name + "_ratio", ratio, 0.5);
            case CUT_OFF -> verdict.tell(what, name + "_ratio", hundredths(ratio));
        }
    }

    private void times(Verdict verdict) {
        var most = atMost();
        var planned = scenario == BenchScenario.SWITCHOVER;
        verdict.tell("Siaga: minimum, s", "siaga_min_s", siaga.min())
                .aim(
                        "Siaga: median, s",
                        "siaga_median_s",
                        siaga.median(),
                        planned ? "at most %.0f".formatted(SWITCHOVER_MEDIAN_SECONDS) : "",
                        !planned || siaga.median() <= SWITCHOVER_MEDIAN_SECONDS)
                .aim(
                        "Siaga: maximum, s",
                        "siaga_max_s",
                        siaga.max(),
                        most == Double.MAX_VALUE ? "" : "at most %.0f".formatted(most),
                        siaga.max() <= most)
                .tell("stretched: minimum, s", "stretched_min_s", stretched.min())
                .tell("stretched: median, s", "stretched_median_s", stretched.median())
                .tell("stretched: maximum, s", "stretched_max_s", stretched.max());
    }

    private double atMost() {
        return switch (scenario) {
            case POWER_CUT -> POWER_CUT_SECONDS;
            case DATABASE_DEATH -> DATABASE_DEATH_SECONDS;
            case SWITCHOVER -> SWITCHOVER_SECONDS;
            case CUT_OFF -> Double.MAX_VALUE;
        };
    }

    private void comparison(Verdict verdict) {
        var ratio = siaga.median() / stretched.median();
        if (scenario == BenchScenario.SWITCHOVER) {
            verdict.tell("median of Siaga / stretched", "ratio", hundredths(ratio));
            aim(
                    verdict,
                    "Siaga's maximum / stretched median",
                    "worst_ratio",
                    siaga.max() / stretched.median(),
                    WORST_SWITCHOVER_RATIO);
        } else {
            aim(verdict, "median of Siaga / stretched", "ratio", ratio, RATIO);
            aim(
                    verdict,
                    "the same for the client that waited longest",
                    "clients_ratio",
                    siaga.medianOutage() / stretched.medianOutage(),
                    RATIO);
        }
    }

    private static void aim(Verdict verdict, String what, String key, double ratio, double most) {
        verdict.aim(what, key, hundredths(ratio), "at most " + most, ratio <= most);
    }

    private void synchronous(Verdict verdict) {
        var ratio = synchronous.median() / stretched.median();
        var judged = scenario == BenchScenario.POWER_CUT || scenario == BenchScenario.CUT_OFF;
        verdict.aim(
                        "synchronous: median, s",
                        "synchronous_median_s",
                        synchronous.median(),
                        judged ? "at most %.0f".formatted(SYNCHRONOUS_SECONDS) : "",
                        !judged || synchronous.median() <= SYNCHRONOUS_SECONDS)
                .aim(
                        "median of synchronous / stretched",
                        "synchronous_ratio",
                        hundredths(ratio),
                        judged ? "at most " + SYNCHRONOUS_RATIO : "",
                        !judged || ratio <= SYNCHRONOUS_RATIO);
    }

    private void losses(Verdict verdict) {
        if (scenario == BenchScenario.SWITCHOVER) {
            verdict.expect(
                    "Siaga: acknowledged rows lost",
                    "lost_rows_siaga",
                    siaga.lostRows(),
                    "none",
                    siaga.lostRows() == 0);
        } else {
            verdict.tell("Siaga: acknowledged rows lost", "lost_rows_siaga", siaga.lostRows());
        }
        verdict.expect(
                        "synchronous: acknowledged rows lost",
                        "lost_rows_synchronous",
                        synchronous.lostRows(),
                        "none",
                        synchronous.lostRows() == 0)
                .tell("stretched: acknowledged rows lost", "lost_rows_stretched", stretched.lostRows());
    }

    private void writers(Verdict verdict) {
        var dual = siaga.dualWriterMillis();
        var acknowledging = synchronous.dualWriterMillis();
        var blind = LongStream.of(siaga.blindMillis(), synchronous.blindMillis(), stretched.blindMillis())
                .max()
                .orElseThrow();
        verdict.expect("Siaga: two cities accepting at once, ms", "dual_writer_ms_siaga", dual, "never", dual == 0)
                .expect(
                        "synchronous: two cities acknowledging at once, ms",
                        "dual_writer_ms_synchronous",
                        acknowledging,
                        "never",
                        acknowledging == 0)
                .tell(
                        "stretched: two cities accepting at once, ms",
                        "dual_writer_ms_stretched",
                        stretched.dualWriterMillis())
                .expect(
                        "longest that a probe tried nothing, ms",
                        "blind_ms",
                        blind,
                        "at most " + Judges.BLIND_MILLIS_ALLOWED,
                        blind <= Judges.BLIND_MILLIS_ALLOWED);
    }
}
