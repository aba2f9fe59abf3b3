package dev.siaga.lab.estate;

import dev.siaga.lab.City;
import dev.siaga.lab.Patience;
import dev.siaga.lab.Progress;
import dev.siaga.lab.client.Pgbench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Prepares the estates for pgbench, and finds the highest steady rate that leaves a third of the CPU idle. */
record PgbenchSetup(Path run, BenchSize size, Progress progress) {
    /** Before a rewind Patroni runs the command too, in another working directory. */
    private static final String PARAMETERS = """
            {"postgresql": {"parameters": {"max_connections": 100, "archive_mode": "on",
             "archive_command": "to=$(dirname %p)/../../archive; mkdir -p $to && gzip -1 <%p >$to/%f.gz"}}}""";
    /** While all members write the tables at once, an API server can take longer than the fast profile allows. */
    private static final String STANDARD_TIMEOUTS = "{\"ttl\": 30, \"retry_timeout\": 10}";

    private static final String FAST_TIMEOUTS = "{\"ttl\": 20, \"retry_timeout\": 3}";
    private static final int LOWEST_RATE = 30;
    private static final int HIGHEST_RATE = 480;
    private static final int REFINEMENTS = 2;
    private static final double LEAST_IDLE = 1.0 / 3;
    /** With half of two cores idle, the clients' logins alone have stopped the primary's Patroni for longer than its timeout. */
    private static final double LEAST_IDLE_AT_REST = 0.6;

    private static final int SAMPLES_AT_REST = 5;
    private static final double STEADY = 0.9;
    private static final Duration SAMPLE = Duration.ofSeconds(8);

    static Pgbench pgbench(Databases databases) {
        return new Pgbench(databases.lab().tools().postgres().resolve("pgbench"));
    }

    /** On a slower machine the load alone would cause failovers, and that would show only after the tables are filled. */
    static void requireIdleCpu() throws IOException, InterruptedException {
        var most = 0.0;
        for (var sample = 0; sample < SAMPLES_AT_REST && most < LEAST_IDLE_AT_REST; sample++) {
            var cpu = CpuTimes.read();
            Thread.sleep(SAMPLE);
            most = Math.max(most, CpuTimes.read().idleSince(cpu));
        }
        if (most < LEAST_IDLE_AT_REST) {
            throw new IllegalStateException(
                    "without any load, only %.0f %% of the CPU is idle, and LOAD=pgbench needs %.0f %%: use a faster machine, or stop other programs"
                            .formatted(100 * most, 100 * LEAST_IDLE_AT_REST));
        }
    }

    /** Gives an estate a WAL archive and pgbench's tables. */
    void prepare(BenchContender contender) throws Exception {
        var databases = contender.databases();
        contender.settle();
        configure(databases, STANDARD_TIMEOUTS);
        configure(databases, size.configuration());
        // Before the archive and fsync, which would only make this slower.
        pgbench(databases).initialize(databases.awaitPrimary().address(), size.scale());
        awaitReplay(contender);
        var primary = databases.awaitPrimary();
        configure(databases, PARAMETERS);
        for (City city : City.ALL) {
            for (DatabaseMember member : databases.members(city)) {
                size.configure(member);
            }
        }
        // A standby needs as many connections as its primary, so the primary comes last.
        City.ALL.stream()
                .flatMap(city -> databases.members(city).stream())
                .filter(member -> !member.pod().equals(primary.pod()))
                .toList()
                .parallelStream()
                .forEach(PgbenchSetup::restart);
        restart(primary);
        contender.settle();
        configure(databases, FAST_TIMEOUTS);
        progress.say("%s: a WAL archive and pgbench's tables are ready".formatted(contender.name()));
    }

    private static void configure(Databases databases, String change) throws IOException, InterruptedException {
        for (City city : City.ALL) {
            PatroniRest.configure(databases.members(city).getFirst(), change);
        }
    }

    private static void awaitReplay(BenchContender contender) throws SQLException {
        contender.settle();
        var databases = contender.databases();
        String replayed = "SELECT coalesce(pg_last_wal_replay_lsn() >= '%s' OR NOT pg_is_in_recovery(), true)"
                .formatted(Superuser.ask(databases.awaitPrimary(), "SELECT pg_current_wal_lsn()"));
        City.ALL.stream()
                .flatMap(city -> databases.members(city).stream())
                .forEach(member -> Patience.until(
                        member.pod() + " to have pgbench's tables",
                        Duration.ofMinutes(5),
                        () -> Superuser.ask(member, replayed).equals("t")));
    }

    static void restart(DatabaseMember member) {
        Patience.until(member.pod() + " to archive its WAL", Duration.ofSeconds(60), () -> {
            PatroniRest.restart(member);
            return Superuser.ask(member, "SHOW archive_mode").equals("on");
        });
    }

    /** Doubles the rate while it is steady, and then halves the interval twice. */
    int highestRate(BenchContender contender) throws Exception {
        contender.begin();
        var good = LOWEST_RATE;
        while (good < HIGHEST_RATE && isSteady(contender, good * 2)) {
            good *= 2;
        }
        var bad = good * 2;
        for (var step = 0; step < REFINEMENTS && good < HIGHEST_RATE; step++) {
            var middle = (good + bad) / 2;
            if (isSteady(contender, middle)) {
                good = middle;
            } else {
                bad = middle;
            }
        }
        if (good == LOWEST_RATE && !isSteady(contender, good)) {
            throw new IllegalStateException(
                    "even %d transactions a second leave less than a third of the CPU idle: use a faster machine, or name a RATE"
                            .formatted(good));
        }
        return good;
    }

    private boolean isSteady(BenchContender contender, int rate) throws Exception {
        var load = new BenchLoad.Heavy(rate);
        try (var _ = load.distance().orElseThrow();
                var judges = load.start(
                        contender, BenchScenario.POWER_CUT, run.resolve("rates").resolve(Integer.toString(rate)))) {
            BenchMain.awaitJournals("some load", judges, City.ALL, journal -> journal.acknowledged() >= 150);
            var primary = contender.databases().awaitPrimary();
            var before = transactions(primary);
            var cpu = CpuTimes.read();
            Thread.sleep(SAMPLE);
            var idle = CpuTimes.read().idleSince(cpu);
            var reached = (transactions(primary) - before) / SAMPLE.toSeconds();
            progress.say("RATE asked=%d reached=%d idle_cpu=%s".formatted(rate, reached, Verdict.hundredths(idle)));
            return idle >= LEAST_IDLE && reached >= STEADY * rate;
        }
    }

    private static long transactions(DatabaseMember primary) throws SQLException {
        return Long.parseLong(Superuser.ask(primary, "SELECT count(*) FROM pgbench_history"));
    }

    /** The machine's clock ticks, from the first line of /proc/stat. */
    private record CpuTimes(long idle, long all) {
        static CpuTimes read() throws IOException {
            var ticks = Stream.of(
                            Files.readAllLines(Path.of("/proc/stat")).getFirst().split(" +"))
                    .skip(1)
                    .limit(8) // the guests' time is counted twice
                    .mapToLong(Long::parseLong)
                    .toArray();
            return new CpuTimes(ticks[3] + ticks[4], LongStream.of(ticks).sum());
        }

        double idleSince(CpuTimes before) {
            return (double) (idle - before.idle) / (all - before.all);
        }
    }
}
