package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Distance;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The conditions of a trial: which clients run, and how far apart the cities are. */
sealed interface BenchLoad {
    /** Starts the write probes and the clients, whose logs are in a folder. */
    Judges start(BenchContender contender, BenchScenario scenario, Path folder) throws IOException;

    /** Empty if the cities stay next to each other. */
    Optional<Distance> distance();

    /** The figures of a scenario, judged by the aims for this load. */
    Verdict verdict(
            BenchScenario scenario, BenchFigures asynchronous, BenchFigures synchronous, BenchFigures stretched);

    /** One connection in each city, and no distance. */
    record Light() implements BenchLoad {
        @Override
        public Judges start(BenchContender contender, BenchScenario scenario, Path folder) throws IOException {
            return contender.underLoad(folder);
        }

        @Override
        public Optional<Distance> distance() {
            return Optional.empty();
        }

        @Override
        public Verdict verdict(
                BenchScenario scenario, BenchFigures asynchronous, BenchFigures synchronous, BenchFigures stretched) {
            return new BenchReport(scenario, asynchronous, synchronous, stretched).verdict();
        }
    }

    /**
     * pgbench and a JDBC pool in each city. In a switchover they connect through PgBouncer.
     *
     * @param rate transactions a second of pgbench, in all cities together
     */
    record Heavy(int rate) implements BenchLoad {
        private static final Duration ROUND_TRIP = Duration.ofMillis(15);

        @Override
        public Judges start(BenchContender contender, BenchScenario scenario, Path folder) throws IOException {
            Optional<LabPooler> pooler =
                    scenario == BenchScenario.SWITCHOVER ? Optional.of(contender.pooler()) : Optional.empty();
            var judges = Judges.start(contender.databases(), folder);
            judges.commitsWait(contender.commitsWait());
            var pgbench = PgbenchSetup.pgbench(contender.databases()).program().toString();
            for (City city : City.ALL) {
                var words = new ArrayList<>(List.of(pgbench, Integer.toString(rate / City.ALL.size())));
                words.addAll(pooler.map(one -> List.of(one.address(city))).orElseGet(() -> contender.route(city)));
                judges.startWriter(
                        city,
                        pooler.isPresent() ? PoolerLoadMain.class : LoadMain.class,
                        words,
                        BenchContender.ROWS_PER_SECOND);
            }
            return judges;
        }

        @Override
        public Optional<Distance> distance() {
            return Optional.of(Distance.between(City.ALL, ROUND_TRIP));
        }

        @Override
        public Verdict verdict(
                BenchScenario scenario, BenchFigures asynchronous, BenchFigures synchronous, BenchFigures stretched) {
            return new BenchReport(scenario, asynchronous, synchronous, stretched).underLoad(rate);
        }
    }
}
