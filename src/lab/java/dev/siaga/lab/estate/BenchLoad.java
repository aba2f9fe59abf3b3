package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Distance;
import dev.siaga.lab.client.Throughput;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The conditions of a trial: which clients run, and how far apart the cities are. */
sealed interface BenchLoad {
    /** Starts the write probes and the clients, whose logs are in a folder. */
    Judges start(BenchContender contender, BenchScenario scenario, Path folder) throws IOException;

    /** The commits around a fault that take turns with those of the journals, and so belong to their throughput. */
    default List<Instant> sharingCommits(BenchContender contender, BenchScenario scenario, Instant fault)
            throws SQLException {
        return List.of();
    }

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

        /** pgbench makes up for a pause, and meanwhile takes most of a pooler's connections. */
        @Override
        public List<Instant> sharingCommits(BenchContender contender, BenchScenario scenario, Instant fault)
                throws SQLException {
            if (scenario != BenchScenario.SWITCHOVER) {
                return List.of();
            }
            String query = """
                    SELECT coalesce(string_agg((extract(epoch FROM mtime::timestamptz) * 1000)::bigint::text, ','), '')
                    FROM pgbench_history WHERE mtime::timestamptz >= '%s'""".formatted(fault.minus(Throughput.BASELINE));
            return Pattern.compile("\\d+")
                    .matcher(Superuser.ask(contender.databases().awaitPrimary(), query))
                    .results()
                    .map(millis -> Instant.ofEpochMilli(Long.parseLong(millis.group())))
                    .toList();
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
