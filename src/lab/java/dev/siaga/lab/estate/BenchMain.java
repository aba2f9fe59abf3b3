package dev.siaga.lab.estate;

import static org.awaitility.Awaitility.await;

import dev.siaga.lab.City;
import dev.siaga.lab.Distance;
import dev.siaga.lab.Lab;
import dev.siaga.lab.Layout;
import dev.siaga.lab.Program;
import dev.siaga.lab.Progress;
import dev.siaga.lab.Strain;
import dev.siaga.lab.client.Journal;
import dev.siaga.lab.maker.Maker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * {@code make bench-failover}: every fault on Siaga's estate, whose commits wait for other cities or don't, and on a Patroni cluster stretched over the same three
 * cities, so many rounds. The two run one after the other, each in a lab of its own: side by side, every power cut would make both fail over on
 * the same processors. Arguments: run folder, rounds, the load, pgbench's rate (0: find it), the size, and which scenarios to play if not all.
 */
public final class BenchMain {
    private static final Duration PATIENCE = Duration.ofSeconds(150);
    /** Clients that have just been started take the processors that a move needs. */
    private static final int ROWS_BEFORE_THE_FAULT = 300;

    private record Series(BenchScenario scenario, String contender) {}

    private final Path run;
    private final Progress progress = Progress.printing();
    private final List<BenchScenario> scenarios;
    private final int rounds;
    private final BenchSize size;
    private final PgbenchSetup setup;
    private final CommitCosts commitCosts;
    private final Map<Series, List<BenchTrial>> trials = new HashMap<>();

    private BenchMain(Path run, int rounds, BenchSize size, List<BenchScenario> scenarios) {
        this.run = run;
        this.rounds = rounds;
        this.size = size;
        this.scenarios = scenarios;
        setup = new PgbenchSetup(run, size, progress);
        commitCosts = new CommitCosts(run, progress);
    }

    /** Exits with 1 when an invariant was broken, or nothing could be measured. */
    public static void main(String[] args) {
        Program.end(() -> new BenchMain(
                        Path.of(args[0]).toAbsolutePath(),
                        Integer.parseInt(args[1]),
                        BenchSize.named(args[4]),
                        BenchScenario.named(List.of(args).subList(5, args.length)))
                .measure(usesPgbench(args[2]), Integer.parseInt(args[3])));
    }

    private static boolean usesPgbench(String load) {
        return switch (load) {
            case "pgbench" -> true;
            case "" -> false;
            default -> throw new IllegalArgumentException("LOAD must be pgbench, or be left out, not " + load);
        };
    }

    private boolean measure(boolean pgbench, int rate) throws Exception {
        Strain.ofMachine(); // it samples from the first call on
        var load = measureSiaga(pgbench, rate);
        measureStretched(pgbench, load);
        commitCosts.print();
        return report(load);
    }

    /** Answers the load, which the stretched cluster gets too. */
    private BenchLoad measureSiaga(boolean pgbench, int rate) throws Exception {
        // One operator in each city: elsewhere its replicas have processors of their own. The default policy comes
        // first, because a short permit would expire while the tables are filled.
        var layout = Layout.THREE.withOperators(1).withDefaultPolicy();
        try (var running = RunningEstate.start(run.resolve("siaga"), layout, progress)) {
            running.judges().close(); // each trial brings its own clients
            var asynchronous = new BenchContender.Siaga(running, false);
            var synchronous = new BenchContender.Siaga(running, true);
            if (pgbench) {
                PgbenchSetup.requireIdleCpu();
            }
            if (needsTables(pgbench)) {
                setup.prepare(asynchronous);
            }
            progress.say("the policy is the one that kubectl siaga init writes: " + InitPolicy.apply(running.lab()));
            BenchLoad load = pgbench
                    ? new BenchLoad.Heavy(rate > 0 ? rate : setup.highestRate(synchronous))
                    : new BenchLoad.Light();
            playRounds(List.of(asynchronous, synchronous), load);
            if (!needsTables(pgbench)) {
                commitCosts.measure(synchronous);
            }
            return load;
        }
    }

    private void measureStretched(boolean pgbench, BenchLoad load) throws Exception {
        // Patroni has no user at the quorum.
        var layout = Layout.THREE.withoutQuorumUsers();
        try (var lab = Lab.start(run.resolve("stretched"), LabImages.withoutSiaga(Maker.MANIFESTS), layout, progress)) {
            var estate = StretchedEstate.deploy(lab, progress);
            var patroni = new BenchContender.Stretched(estate, false);
            if (needsTables(pgbench)) {
                setup.prepare(patroni);
            }
            playRounds(List.of(patroni), load);
            if (!needsTables(pgbench)) {
                commitCosts.measure(new BenchContender.Stretched(estate, true));
            }
        }
    }

    private boolean needsTables(boolean pgbench) {
        return pgbench || size == BenchSize.LARGE;
    }

    private void playRounds(List<BenchContender> contenders, BenchLoad load) throws Exception {
        progress.say("the estate and its cities take %d MiB".formatted(Footprint.mebibytes()));
        for (var round = 1; round <= rounds; round++) {
            for (BenchScenario scenario : scenarios) {
                // Who comes first changes, so that neither always meets a machine that has rested.
                for (BenchContender contender : round % 2 == 1 ? contenders : contenders.reversed()) {
                    progress.say("ROUND %d of %d: %s, %s".formatted(round, rounds, scenario.title(), contender.name()));
                    var trial = trial(scenario, contender, load, round);
                    trials.computeIfAbsent(new Series(scenario, contender.name()), _ -> new ArrayList<>())
                            .add(trial);
                    progress.say("TRIAL name=%s estate=%s round=%d %s"
                            .formatted(scenario.title(), contender.name(), round, trial.line()));
                }
            }
        }
    }

    private BenchTrial trial(BenchScenario scenario, BenchContender contender, BenchLoad load, int round)
            throws Exception {
        contender.settle();
        KeptCopies.remove(contender.databases().lab());
        contender.begin();
        var primary = contender.settle();
        var other = RunningEstate.except(primary).get(round % 2);
        var folder = run.resolve("trials").resolve(round + "-" + scenario.title() + "-" + contender.name());
        var distance = load.distance();
        try (var judges = load.start(contender, scenario, folder);
                var _ = new Narrator(contender.databases(), progress)) {
            awaitJournals("some load", judges, City.ALL, journal -> journal.acknowledged() >= ROWS_BEFORE_THE_FAULT);
            size.burst(contender.databases().awaitPrimary());
            progress.say("  FAULT: " + scenario.title() + " of " + primary);
            long errorsBefore = judges.clientErrors();
            var fault = Instant.now();
            if (scenario == BenchScenario.POWER_CUT) {
                distance.ifPresent(tunnels -> tunnels.unplug(primary));
            }
            scenario.strike(contender, primary, other);
            var clients = scenario.clients(primary);
            var recovery = scenario.recovery(fault, other);
            awaitJournals(
                    "recovery",
                    judges,
                    clients,
                    journal -> recovery.apply(journal).isPresent());
            await("90 % of the throughput")
                    .pollInterval(Duration.ofSeconds(1))
                    .atMost(PATIENCE)
                    .until(() -> BenchTrial.throughput(judges, clients, List.of())
                            .outage(fault)
                            .isPresent());
            distance.ifPresent(Distance::close);
            var undone = Instant.now();
            scenario.undo(contender, primary);
            contender.settle();
            var healed = Instant.now();
            awaitJournals("writes in every city", judges, City.ALL, journal -> journal.acceptedSince(healed));
            contender.settle();
            Map<String, Duration> recoveries = clients.stream()
                    .collect(Collectors.toMap(
                            City::name,
                            city -> recovery.apply(judges.journal(city)).orElseThrow()));
            var logs = contender.databases().lab().logs();
            tellSteps(logs, contender.pods(), fault, recoveries);
            MoveSteps.ofCity(logs, contender.pods(), primary.name(), undone, healed)
                    .forEach(step -> progress.say("  RETURN " + step));
            return BenchTrial.read(
                    judges,
                    contender.databases(),
                    clients,
                    BenchTrial.throughput(judges, clients, load.sharingCommits(contender, scenario, fault))
                            .outage(fault)
                            .orElseThrow(),
                    Collections.min(recoveries.values()),
                    judges.clientErrors() - errorsBefore,
                    Duration.between(undone, healed));
        }
    }

    private void tellSteps(Path logs, String pods, Instant asked, Map<String, Duration> recoveries) throws IOException {
        MoveSteps.of(logs, pods, asked, recoveries).forEach(step -> progress.say("  STEP " + step));
        var took = Collections.max(recoveries.values());
        var waited = Strain.ofMachine().between(asked, asked.plus(took));
        progress.say("  CPU: some process waited for a core during %d %% of that time"
                .formatted(100 * waited.toMillis() / took.toMillis()));
    }

    static void awaitJournals(String what, Judges judges, List<City> cities, Predicate<Journal> expected) {
        for (City city : cities) {
            await(what + " as seen from " + city)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofMillis(250))
                    .atMost(PATIENCE)
                    .until(() -> expected.test(judges.journal(city)));
        }
    }

    private boolean report(BenchLoad load) {
        var sound = true;
        for (BenchScenario scenario : scenarios) {
            var verdict = load.verdict(
                    scenario,
                    figures(scenario, "siaga"),
                    figures(scenario, "synchronous"),
                    figures(scenario, "stretched"));
            verdict.print("met");
            sound &= verdict.sound();
        }
        return sound;
    }

    private BenchFigures figures(BenchScenario scenario, String contender) {
        return new BenchFigures(scenario, trials.get(new Series(scenario, contender)));
    }
}
