package dev.siaga.lab.scale;

import static dev.siaga.lab.estate.Verdict.hundredths;
import static dev.siaga.lab.scale.Seconds.at;
import static dev.siaga.lab.scale.Seconds.of;
import static dev.siaga.lab.scale.Seconds.seconds;

import dev.siaga.incident.OperatorProcess;
import dev.siaga.lab.Program;
import dev.siaga.lab.Progress;
import dev.siaga.lab.estate.Verdict;
import dev.siaga.lab.slo.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * {@code make bench-scale}: so many estates on one operator, or on several shards: how soon it guards all, how evenly it renews
 * their permits, what that costs, and whether they last through an election at the quorum, an upgrade, and the
 * loss of an API server or a city.
 * Arguments: run folder, how many estates, how many of them have their primary elsewhere, their replication, how many shards.
 */
public final class ScaleBenchMain {
    /** The defaults of a FailoverPolicy. */
    static final Duration LEASE = Duration.ofSeconds(15);

    private static final Duration RENEW_EVERY = Duration.ofSeconds(3);
    /** What a renewal may be late by: then two more tries fit into the lease. */
    private static final Duration AIM = LEASE.dividedBy(3);

    /** What an estate at rest may cost. */
    private static final int MOST_MILLICORES = 1;

    private static final int MOST_REQUESTS = 2;

    private static final Duration PATIENCE = Duration.ofMinutes(4);
    private static final Duration SETTLE = Duration.ofSeconds(20);
    private static final Duration STEADY = Duration.ofMinutes(1);

    private static final Duration TELL_EVERY = Duration.ofSeconds(10);
    /** What a JVM chooses by itself inside the 512 MiB of the operator's manifest, in MiB. */
    private static final int LEAST_HEAP = 128;

    private final ScaleCity city;
    private final PermitWatch permits;
    private final Progress progress;

    private ScaleBenchMain(ScaleCity city, PermitWatch permits, Progress progress) {
        this.city = city;
        this.permits = permits;
        this.progress = progress;
    }

    /** Exits with 1 when a permit was lost or another expectation failed, or nothing could be measured. */
    public static void main(String[] args) {
        Program.end(() -> measure(
                Path.of(args[0]),
                ScaleEstate.many(Integer.parseInt(args[1]), Integer.parseInt(args[2]), args[3]),
                Integer.parseInt(args[4])));
    }

    private static boolean measure(Path run, List<ScaleEstate> estates, int shards) throws Exception {
        var progress = Progress.printing();
        progress.say("load average of the machine: " + Usage.load());
        try (var city = ScaleCity.start(run, estates, shards, progress);
                var permits = new PermitWatch(city.admin())) {
            var bench = new ScaleBenchMain(city, permits, progress);
            var faults = new ScaleFaults(city, permits, progress);
            List<Verdict> verdicts = new ArrayList<>();
            try {
                verdicts.add(bench.begin());
                Rest rest = bench.rest();
                verdicts.add(bench.steady(rest));
                verdicts.add(bench.cost(rest));
                if (shards > 1) {
                    verdicts.add(faults.shardChange());
                }
                verdicts.add(faults.election());
                verdicts.add(faults.lostApiServer());
                if (verdicts.getFirst().met() && rest.rates().roomForAnotherOperator()) {
                    verdicts.add(faults.upgrade(bench.options()));
                } else {
                    progress.say("no upgrade is played: this machine has no processor time for a second operator");
                }
                if (!city.standby().isEmpty()) {
                    verdicts.add(faults.lostCity());
                }
            } finally {
                verdicts.forEach(verdict -> verdict.print("met"));
            }
            return verdicts.stream().allMatch(Verdict::sound);
        }
    }

    /** More than a hundred estates need more memory than the manifest gives: a MiB of heap for each. More options come from the environment. */
    private List<String> options() {
        List<String> options = new ArrayList<>(OperatorProcess.AS_IN_THE_LAB);
        options.add("-Xmx%dm".formatted(Math.max(LEAST_HEAP, city.size())));
        Stream.of(System.getenv().getOrDefault("OPERATOR_OPTIONS", "").split(" "))
                .filter(option -> !option.isBlank())
                .forEach(options::add);
        return options;
    }

    /** An operator that finds all estates at once, as after an installation or a restart of its cluster. */
    private Verdict begin() throws Exception {
        var start = Instant.now();
        city.operators().start(options());
        var used = Duration.ZERO;
        var patience = start.plus(PATIENCE);
        var tell = start;
        while (permits.guarded() + permits.lost() < city.size() && Instant.now().isBefore(patience)) {
            used = city.operators().cpu();
            Thread.sleep(Duration.ofMillis(500));
            if (Instant.now().isAfter(tell)) {
                tell = Instant.now().plus(TELL_EVERY);
                progress.say("  %d of %d estates have a permit".formatted(permits.guarded(), city.size()));
            }
        }
        return new Verdict("scale-begin")
                .tell("estates", "estates", city.size())
                .tell("with their primary elsewhere", "standby", city.standby().size())
                .expect(
                        "estates with a permit",
                        "held",
                        permits.guarded(),
                        "all " + city.size(),
                        permits.guarded() == city.size())
                .expect("estates that have lost their permit", "lost", permits.lost(), "0", permits.lost() == 0)
                .tell("until the last had one, s", "took_s", seconds(Duration.between(start, Instant.now())))
                .tell("processor time until then, s", "cpu_s", seconds(used));
    }

    /** What was seen while nothing happened. */
    private record Rest(List<PermitWatch.Renewal> renewals, ScaleMeters.Rates rates, Usage operator, int lateBeacons) {
        long renewed() {
            return renewals.stream()
                    .map(PermitWatch.Renewal::namespace)
                    .distinct()
                    .count();
        }
    }

    private Rest rest() throws Exception {
        progress.say(
                "%d s to settle, then %d s in which nothing happens".formatted(SETTLE.toSeconds(), STEADY.toSeconds()));
        Thread.sleep(SETTLE);
        var before = city.meters();
        var late = city.lateBeacons();
        var start = Instant.now();
        Thread.sleep(STEADY);
        var after = city.meters();
        progress.say("requests to the API server, for each estate and minute: "
                + after.apiRequests().told(before.apiRequests(), city.size()));
        return new Rest(permits.since(start), after.since(before), after.operator(), city.lateBeacons() - late);
    }

    private Verdict steady(Rest rest) {
        var renewals = rest.renewals();
        var gaps = renewals.stream().map(PermitWatch.Renewal::gap).sorted().toList();
        var lateBy = gaps.stream()
                .map(gap -> gap.compareTo(RENEW_EVERY) < 0 ? Duration.ZERO : gap.minus(RENEW_EVERY))
                .toList();
        var delays = renewals.stream().map(PermitWatch.Renewal::delay).sorted().toList();
        var renewed = rest.renewed();
        var outOfStep = city.outOfStep();
        return new Verdict("scale-steady")
                .tell("estates", "estates", city.size())
                .tell("renewals of permits", "renewals", renewals.size())
                .expect(
                        "estates whose permit was renewed",
                        "renewed",
                        renewed,
                        "all primaries",
                        renewed == city.size() - city.standby().size())
                .tell("renewal late by, median, s", "late_p50_s", of(lateBy, 0.5))
                .aim(
                        "renewal late by, p99, s",
                        "late_p99_s",
                        of(lateBy, 0.99),
                        "less than %d, a third of the lease".formatted(AIM.toSeconds()),
                        !lateBy.isEmpty() && at(lateBy, 0.99).compareTo(AIM) < 0)
                .tell("renewal late by, at most, s", "late_max_s", of(lateBy, 1))
                .tell("keep-alive to permit, median, s", "delay_p50_s", of(delays, 0.5))
                .tell("keep-alive to permit, p99, s", "delay_p99_s", of(delays, 0.99))
                .tell("keep-alive to permit, at most, s", "delay_max_s", of(delays, 1))
                .expect(
                        "permits that ended before they were renewed",
                        "lapsed",
                        renewals.stream().filter(PermitWatch.Renewal::lapsed).count(),
                        "0",
                        renewals.stream().noneMatch(PermitWatch.Renewal::lapsed))
                .expect("synchronous estates that aren't in step", "out_of_step", outOfStep, "0", outOfStep == 0)
                .expect("highest epoch", "epoch", permits.highestEpoch(), "1", permits.highestEpoch() == 1);
    }

    private Verdict cost(Rest rest) throws IOException {
        var rates = rest.rates();
        // One that isn't guarded costs much less.
        var guarded = Math.max(1, rest.renewed() + permits.standingBy());
        return new Verdict("scale-cost")
                .tell("estates whose permit was renewed", "renewed", rest.renewed())
                .tell("operator: cores", "operator_cores", hundredths(rates.operatorCores()))
                .aim(
                        "operator: thousandths of a core for each estate",
                        "estate_millicores",
                        hundredths(rates.operatorCores() * 1000 / guarded),
                        "at most " + MOST_MILLICORES,
                        rates.operatorCores() * 1000 <= MOST_MILLICORES * guarded)
                .aim(
                        "requests for each estate, a second",
                        "estate_requests_per_s",
                        hundredths(rates.requests() / guarded),
                        "at most " + MOST_REQUESTS,
                        rates.requests() <= MOST_REQUESTS * guarded)
                .tell("operator: resident, MiB", "operator_mib", rest.operator().residentMebibytes())
                .tell(
                        "operator: resident at most, MiB",
                        "operator_peak_mib",
                        rest.operator().peakMebibytes())
                .tell("operator: threads", "operator_threads", rest.operator().threads())
                .tell("API server: cores", "api_cores", hundredths(rates.apiServerCores()))
                .tell("API server: requests, a second", "api_requests_per_s", hundredths(rates.apiRequests()))
                .tell("all etcd: cores", "etcd_cores", hundredths(rates.quorumCores()))
                .tell(
                        "quorum: requests at this city's member, a second",
                        "quorum_requests_per_s",
                        hundredths(rates.quorumRequests()))
                .tell("Patroni: requests, a second", "patroni_requests_per_s", hundredths(rates.patroniRequests()))
                .tell("simulation: cores", "simulation_cores", hundredths(rates.simulationCores()))
                .tell("beacons of other cities that came late", "late_beacons", rest.lateBeacons())
                .tell("load average", "load", Usage.load());
    }
}
